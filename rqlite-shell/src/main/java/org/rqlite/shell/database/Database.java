// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.database;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// Runs statements, within the user's transaction if there is one.
public final class Database {
    private static final RowSink NO_ROWS = _ -> {};

    private final Client client;
    private final Settings settings;
    private @Nullable Transaction transaction;
    private long lastInsertId;

    /// Which values the caller wants.
    public enum Form {
        /// As they are stored, if the node can tell.
        EXACT,
        /// As rqlite converts them, by the declared types of their columns.
        RQLITE
    }

    /// @param endpoint the one for rqlite's form
    private record Route(Request.Kind kind, Form form, String endpoint, String parameters) {}

    public Database(Client client, Settings settings) {
        this.client = client;
        this.settings = settings;
    }

    public boolean isInTransaction() {
        return transaction != null;
    }

    /// Whether the transaction was rolled back, and the user has not ended it yet (H4).
    public boolean isAborted() {
        return transaction != null && transaction.isAborted();
    }

    public long lastInsertId() {
        return lastInsertId;
    }

    /// Runs what the user has typed, and throws if it fails.
    public Answer run(Sql sql, Form form, RowSink sink) {
        var control = sql.control();
        // rqlite itself leaves BEGIN and COMMIT to SQLite
        if (control != Sql.Control.NONE && (transaction != null || form == Form.EXACT || client.isExact())) {
            control(control);
            return Answer.EMPTY;
        }
        if (transaction != null)
            return noted(transaction.run(List.of(sql), sink)).successful();
        var forced = settings.isOn(Settings.Switch.FORCEWRITES);
        var kind = sql.onlyReads() && !forced ? Request.Kind.READ : Request.Kind.WRITE;
        var route = forced ? new Route(kind, Form.RQLITE, "execute", "") : new Route(kind, form, "request", "");
        try {
            return send(route, List.of(sql), sink).successful();
        } catch (ShellException e) {
            if (!control.begins()) throw e;
            transaction = new Transaction(client, settings, control, lastInsertId);
            throw transaction.notBegun(e);
        }
    }

    /// Runs a query for the shell itself.
    public List<List<Value>> rows(Sql query) {
        var rows = new ArrayList<List<Value>>();
        query(query, rows::add);
        return rows;
    }

    /// Runs a text that only reads, whatever `.forcewrites` says.
    public Answer query(Sql query, RowSink sink) {
        if (transaction != null) return transaction.run(List.of(query), sink).successful();
        return send(new Route(Request.Kind.READ, Form.EXACT, "query", ""), List.of(query), sink)
                .successful();
    }

    /// Applies all writes or none. The answer tells which one has failed.
    public Answer atomically(List<Sql> writes) {
        if (transaction != null) return transaction.atomically(writes);
        return send(new Route(Request.Kind.WRITE, Form.EXACT, "execute", "&transaction"), writes, NO_ROWS);
    }

    /// Rolls the transaction back, if there is one. It never fails.
    public void rollBack() {
        if (transaction != null) transaction.release();
        transaction = null;
    }

    private void control(Sql.Control control) {
        var open = transaction;
        if (control.begins()) {
            if (open != null)
                throw new ShellException(Failure.STATEMENT, "cannot start a transaction within a transaction");
            var begun = new Transaction(client, settings, control, lastInsertId);
            transaction = begun;
            begun.begin();
        } else if (open == null) {
            var verb = control.name().toLowerCase(Locale.ROOT);
            throw new ShellException(Failure.STATEMENT, "cannot " + verb + " - no transaction is active");
        } else {
            try {
                if (control == Sql.Control.COMMIT) noted(open.commit());
            } finally {
                rollBack();
            }
        }
    }

    private Request request(Route route, List<Sql> statements) {
        var query = "?timings&level=" + settings.consistency() + route.parameters();
        if (route.form() == Form.EXACT && client.isExact())
            return Request.post(route.kind(), "db/statements" + query, inExactForm(statements));
        if (settings.isOn(Settings.Switch.BLOBARRAY)) query += "&blob_array";
        return Request.post(route.kind(), "db/" + route.endpoint() + query, inRqliteForm(statements));
    }

    private Answer send(Route route, List<Sql> statements, RowSink sink) {
        var kind = route.kind();
        var response = client.send(request(route, statements));
        // the node that has answered can do less than the greeting told
        if (response.awaitsUpgrade() || response.status() == 404) response = client.send(request(route, statements));
        response.successful();
        var doubt = "The write may have been applied. Check before you repeat it.";
        Answer answer;
        try {
            answer = Answer.read(response, sink);
        } catch (ShellException e) {
            if (kind == Request.Kind.READ || e.failure() == Failure.BROKEN_PIPE) throw e;
            throw new ShellException(e.failure() == Failure.OUTPUT ? Failure.OUTPUT : Failure.UNKNOWN, e.text(), doubt);
        }
        var error = answer.whole().member("error").text();
        if (error.isEmpty()) return noted(answer);
        var code = answer.whole().member("code").textOr(response.code());
        var didNothing = !code.isEmpty() && !code.equals("unknown");
        if (kind == Request.Kind.READ || didNothing) throw new ShellException(error);
        throw new ShellException(Failure.UNKNOWN, error, doubt);
    }

    private Answer noted(Answer answer) {
        client.told(answer.whole().member("index").whole());
        for (var name : List.of("rowid", "last_insert_id")) {
            if (!answer.last().member(name).isNull())
                lastInsertId = answer.last().member(name).whole();
        }
        return answer;
    }

    private String inExactForm(List<Sql> statements) {
        var body = new StringJoiner(",", "{\"last_insert_id\":" + lastInsertId + ",\"statements\":[", "]}");
        for (var sql : statements) body.add("{" + Transaction.members(sql) + "}");
        return body.toString();
    }

    private static String inRqliteForm(List<Sql> statements) {
        var body = new StringJoiner(",", "[", "]");
        for (var sql : statements) {
            var parts = new ArrayList<Value>(List.of(new Value.Text(sql.text())));
            for (var value : sql.values()) parts.add(value instanceof Value.Blob blob ? blob.numbers() : value);
            body.add(Json.write(parts.size() == 1 ? parts.getFirst() : new Value.Items(parts)));
        }
        return body.toString();
    }
}
