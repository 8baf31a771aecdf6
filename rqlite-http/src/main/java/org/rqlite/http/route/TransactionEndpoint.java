// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionCall.Action;
import org.rqlite.http.params.ExactBody;
import org.rqlite.http.params.RequestFault;

/// `/db/tx` begins a transaction, and the paths below it go on with one.
record TransactionEndpoint(DataEndpoint data) {
    static final String PATH = "/db/tx";

    private static final Pattern ID = Pattern.compile("[0-9a-z]{1,64}");
    private static final Pattern BELOW = Pattern.compile("/(" + ID + ")(/commit)?");
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    /// @param exchange a `POST` or a `DELETE`
    /// @param mayWrite whether the client has the permission
    void serve(Exchange exchange, boolean mayWrite) {
        var rest = exchange.path().substring(PATH.length());
        var below = BELOW.matcher(rest);
        if (!rest.isEmpty() && !below.matches())
            throw new RequestFault(404, "the path must be /db/tx, /db/tx/ID or /db/tx/ID/commit");
        var commits = !rest.isEmpty() && below.group(2) != null;
        if (exchange.isDelete() && (rest.isEmpty() || commits))
            throw new RequestFault(405, "only /db/tx/ID can be deleted");
        var body = ExactBody.parse(
                exchange.body(),
                rest.isEmpty() ? ExactBody.Use.FIRST_CALL : ExactBody.Use.LATER_CALL,
                exchange.memory()::use);
        TransactionCall call;
        if (rest.isEmpty()) {
            call = new TransactionCall(beginning(exchange), resumed(exchange), 1, body.checks());
        } else if (commits || exchange.isDelete()) {
            if (!body.statements().isEmpty()) throw new RequestFault("a commit or a rollback takes no statements");
            call = new TransactionCall(
                    commits ? Action.COMMIT : Action.ROLLBACK, below.group(1), commits ? seen(exchange) : 0, List.of());
        } else {
            call = new TransactionCall(Action.RUN, below.group(1), number(exchange), body.checks());
        }
        data.exact(exchange, body, mayWrite, Optional.of(call));
    }

    private static Action beginning(Exchange exchange) {
        return switch (exchange.parameters().text("mode")) {
            case "", "deferred" -> Action.BEGIN_DEFERRED;
            case "immediate" -> Action.BEGIN_IMMEDIATE;
            case "read" -> Action.BEGIN_READ;
            default -> throw new RequestFault("mode must be deferred, immediate or read");
        };
    }

    private static String resumed(Exchange exchange) {
        var id = exchange.parameters().text("resumes");
        if (id.isEmpty() || ID.matcher(id).matches()) return id;
        throw new RequestFault("the parameter resumes must be the id of a transaction");
    }

    private static int seen(Exchange exchange) {
        var text = exchange.parameters().text("calls");
        if (text.isEmpty()) return 0;
        if (NUMBER.matcher(text).matches()) return Integer.parseInt(text);
        throw new RequestFault("the parameter calls must give the number of the last call that has returned results");
    }

    private static int number(Exchange exchange) {
        var text = exchange.parameters().text("call");
        if (!NUMBER.matcher(text).matches())
            throw new RequestFault(
                    "the parameter call must give the number of the call: 2 after the beginning, then 3, and so on");
        return Integer.parseInt(text);
    }
}
