// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Imitates the transaction of one request by a savepoint within a draft. One thread.
final class NestedTransaction {
    private static final Optional<StatementResult> DONE = Optional.of(StatementRunner.EMPTY);

    private final Writer writer;
    // no client can guess it, and so hide it behind a savepoint of the same name
    private final String ownName = "rqlite_draft_" + Integer.toHexString(System.identityHashCode(this));
    private final List<String> savepoints = new ArrayList<>(); // the client's, the outermost first
    private boolean open;
    private boolean begunBySavepoint;

    NestedTransaction(Writer writer) {
        this.writer = writer;
    }

    boolean isOpen() {
        return open;
    }

    void begin() {
        writer.run("SAVEPOINT " + ownName);
        open = true;
    }

    void commit() {
        if (open) writer.run("RELEASE " + ownName);
        forget();
    }

    void rollBack() {
        if (open) writer.run("ROLLBACK TO " + ownName);
        commit();
    }

    /// It has ended.
    void forget() {
        open = false;
        begunBySavepoint = false;
        savepoints.clear();
    }

    /// Follows a statement that controls transactions.
    ///
    /// @return its result; empty if SQLite is to run it
    Optional<StatementResult> imitate(SqlStatement statement) {
        try {
            writer.statements().give(statement.text(), writer.statements().take(statement.text()));
        } catch (SqliteException e) {
            if (e.code() != ResultCodes.ERROR) throw e;
            return failure(String.valueOf(e.getMessage()));
        }
        var verb = statement.verb();
        if (verb == Verb.SAVEPOINT
                || verb == Verb.RELEASE
                || statement.features().contains(Feature.TO_SAVEPOINT))
            return savepoint(verb, SchemaText.savepoint(statement.text()));
        if (verb == Verb.BEGIN) {
            if (open) return failure("cannot start a transaction within a transaction");
            begin();
        } else if (verb == Verb.ROLLBACK) {
            if (!open) return failure("cannot rollback - no transaction is active");
            rollBack();
        } else {
            if (!open) return failure("cannot commit - no transaction is active");
            commit();
        }
        return DONE;
    }

    private Optional<StatementResult> savepoint(Verb verb, String name) {
        if (verb == Verb.SAVEPOINT) {
            begunBySavepoint |= !open;
            if (!open) begin();
            savepoints.add(name);
            return Optional.empty();
        }
        var at = savepoints.lastIndexOf(name);
        if (at < 0) return failure("no such savepoint: " + name);
        savepoints
                .subList(verb == Verb.RELEASE ? at : at + 1, savepoints.size())
                .clear();
        if (!begunBySavepoint || !savepoints.isEmpty()) return Optional.empty();
        commit();
        return DONE;
    }

    private static Optional<StatementResult> failure(String message) {
        return Optional.of(new Failed(ResultCodes.ERROR, message));
    }
}
