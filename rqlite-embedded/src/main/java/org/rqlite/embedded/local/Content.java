// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Bytes;
import org.rqlite.api.Exact;
import org.rqlite.api.Parameter;
import org.rqlite.api.Stamp;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.Value;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Sql;
import org.rqlite.jdbc.transport.Step;

/// What a call asks, in the words of the node.
record Content(List<Statement> statements, Exact exact) {
    private static final int ITEM_BYTES = 8;

    static Content of(Call call) {
        var statements = new ArrayList<Statement>(call.statements().size());
        for (var sql : call.statements()) statements.add(statement(sql));
        return new Content(
                statements, new Exact(call.lastInsertId(), call.rowsMax(), call.mode() == Call.Mode.DESCRIBE));
    }

    /// A call of a transaction.
    ///
    /// @param call without checks
    static Content of(List<Step> steps, TransactionCall call, long lastInsertId) {
        var statements = new ArrayList<Statement>(steps.size());
        var checks = new ArrayList<TransactionCall.Check>(steps.size());
        for (var step : steps) {
            statements.add(statement(step.sql()));
            checks.add(new TransactionCall.Check(
                    step.sql().needsRowid(),
                    step.rowsMax(),
                    step.before().digest(),
                    Stamp.parse(step.before().stamp())));
        }
        var checked = new TransactionCall(call.action(), call.id(), call.number(), checks);
        return new Content(statements, new Exact(lastInsertId, 0, false, Optional.of(checked)));
    }

    /// Its size, about.
    long bytes() {
        var bytes = 0L;
        for (var statement : statements) {
            bytes += ITEM_BYTES + statement.sql().length();
            for (var parameter : statement.parameters()) {
                bytes += ITEM_BYTES;
                if (parameter.value() instanceof Value.Text(var text)) bytes += text.length();
                if (parameter.value() instanceof Value.Blob(var blob)) bytes += blob.size();
            }
        }
        return bytes;
    }

    private static Statement statement(Sql sql) {
        var parameters = new ArrayList<Parameter>(sql.arguments().size());
        for (var argument : sql.arguments()) parameters.add(Parameter.positional(value(argument)));
        // an empty text would have no result
        return new Statement(sql.text().isEmpty() ? " " : wellFormed(sql.text()), parameters);
    }

    private static Value value(@Nullable Object argument) {
        return switch (argument) {
            case null -> Value.NULL;
            case Long integer -> new Value.Int(integer);
            case Double real -> real.isNaN() ? Value.NULL : new Value.Real(real);
            case String text -> new Value.Text(wellFormed(text));
            default -> new Value.Blob(Bytes.copyOf((byte[]) argument));
        };
    }

    /// Half of a surrogate pair becomes `?`, as over HTTP. Otherwise this node could run another text than the log has.
    private static String wellFormed(String text) {
        for (var i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)))
                return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        }
        return text;
    }
}
