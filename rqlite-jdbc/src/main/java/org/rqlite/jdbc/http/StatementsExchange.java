// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.nio.BufferOverflowException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.JsonWriter;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.Reply;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Sql;

/// One call to `/db/statements`.
final class StatementsExchange implements Exchange {
    // Such a result is read at once, which keeps its connection if the application reads only the first rows.
    static final long SMALL_BYTES_MAX = 1 << 20;

    private final Client client;
    private final Call call;
    private final Limits limits;
    private final String target;
    private final boolean onlyReads;
    private byte[] body = new byte[0];
    private @Nullable String key;

    /// @param target the request line up to the end of the parameters that the settings give
    StatementsExchange(Client client, Call call, Limits limits, String target) {
        this.client = client;
        this.call = call;
        this.limits = limits;
        this.target = target;
        this.onlyReads = call.onlyReads();
    }

    @Override
    public List<Result> run() throws SQLException {
        limits.restart();
        try {
            body = body(call);
        } catch (BufferOverflowException e) {
            throw Errors.overflow(e);
        }
        var tries = new Tries(client, limits, onlyReads);
        return tries.run(link -> {
            var answer = send(link);
            if (isStreamed() && !answer.response().isWithin(SMALL_BYTES_MAX)) {
                return List.of(StreamedRows.begin(client, limits, this::send, link, answer));
            }
            var results = read(answer, tries);
            client.links().release(link);
            return results;
        });
    }

    /// The waiting thread does the rest (see [Vigil]).
    @Override
    public void cancel() {
        limits.cancel();
    }

    /// The count of a write follows its rows, and a write cannot be run again for the rest of them.
    private boolean isStreamed() {
        return call.streamed() && onlyReads && call.statements().size() == 1;
    }

    private Answer send(Link link) throws IOException {
        if (key == null) key = client.keys().next();
        var headers = client.headers(key);
        var stopper =
                Optional.of(new Vigil.Stopper("DELETE " + Client.PATH, headers)).filter(any -> !onlyReads);
        try {
            var vigil = new Vigil(client, link, limits, stopper);
            return client.answer(link, link.send(target + timeouts(), headers, body, vigil));
        } catch (Refusal e) {
            if (e.code().equals("key_expired")) key = null; // no try follows if one is in doubt (J1)
            throw e;
        }
    }

    /// With these the node ends the call even if it does not hear from us again. The clock of `db_timeout` would
    /// include the time that the application spends on streamed rows.
    private String timeouts() {
        var millis = limits.queryMillis();
        if (millis.isEmpty()) return "";
        var timeout = "timeout=" + millis.getAsLong() + "ms";
        return "&" + timeout + (onlyReads && !isStreamed() ? "&db_" + timeout : "");
    }

    private List<Result> read(Answer answer, Tries tries) throws IOException, SQLException {
        var replies = new ArrayList<Reply>();
        for (var item = answer.next(); item.isPresent(); item = answer.next()) {
            if (replies.size() == call.statements().size()) throw new MalformedJsonException("fewer results");
            var rows = new ArrayList<@Nullable Object[]>();
            for (var row = item.get().row(); row != null; row = item.get().row()) rows.add(row);
            replies.add(item.get().with(rows));
        }
        var failed =
                !replies.isEmpty() && replies.get(replies.size() - 1).failure().isPresent();
        if (!failed && replies.size() < call.statements().size()) throw new MalformedJsonException("more results");
        return Reply.results(call, onlyReads, replies, answer.source(tries.isInDoubt()), limits);
    }

    static byte[] body(Call call) {
        var json = new JsonWriter().raw("{\"statements\":[");
        var comma = "";
        for (var sql : call.statements()) {
            open(json.raw(comma), sql).raw("}");
            comma = ",";
        }
        json.raw("]");
        if (call.lastInsertId() != 0) json.raw(",\"last_insert_id\":").integer(call.lastInsertId());
        if (call.rowsMax() != 0) json.raw(",\"max_rows\":").integer(call.rowsMax());
        var end = switch (call.mode()) {
            case READ_WRITE -> "}";
            case READ_ONLY -> ",\"mode\":\"read\"}";
            case DESCRIBE -> ",\"mode\":\"describe\"}";
        };
        return json.raw(end).toBytes();
    }

    /// Writes a statement up to its closing brace.
    static JsonWriter open(JsonWriter json, Sql sql) {
        json.raw("{\"sql\":").string(sql.text());
        for (var i = 0; i < sql.arguments().size(); i++) {
            write(json.raw(i == 0 ? ",\"args\":[" : ","), sql.arguments().get(i));
        }
        return json.raw(sql.arguments().isEmpty() ? "" : "]");
    }

    private static void write(JsonWriter json, @Nullable Object value) {
        if (value == null) json.raw("null");
        else if (value instanceof Long integer) json.integer(integer);
        else if (value instanceof Double real) json.real(real);
        else if (value instanceof String text) json.string(text);
        else
            json.raw("{\"blob\":\"")
                    .raw(Base64.getEncoder().encodeToString((byte[]) value))
                    .raw("\"}");
    }
}
