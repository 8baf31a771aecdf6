// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.nio.BufferOverflowException;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.JsonWriter;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;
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
        this.onlyReads = call.mode() != Call.Mode.READ_WRITE
                || call.statements().stream()
                        .allMatch(sql -> SqlKind.of(sql.text()).onlyReads());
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
        record Read(Answer.Item item, List<@Nullable Object[]> rows) {}
        var all = new ArrayList<Read>();
        for (var item = answer.next(); item.isPresent(); item = answer.next()) {
            if (all.size() == call.statements().size()) throw new MalformedJsonException("fewer results");
            var rows = new ArrayList<@Nullable Object[]>();
            for (var row = item.get().row(); row != null; row = item.get().row()) rows.add(row);
            all.add(new Read(item.get(), rows));
        }
        var results = new ArrayList<Result>(all.size());
        var failed = false;
        for (var read : all) {
            var item = read.item();
            failed = item.failure().isPresent();
            // A stopped try has not been through the log, where its key would have found the earlier one.
            if (failed && item.failureCode() == Errors.INTERRUPT && tries.isInDoubt() && !answer.isRepeated()) {
                throw Errors.unknown(item.failure().orElseThrow(), null);
            }
            results.add(answer.isPartial() && !failed ? remembered(item) : result(item, read.rows()));
        }
        if (!failed && all.size() < call.statements().size()) throw new MalformedJsonException("more results");
        return results;
    }

    private Result result(Answer.Item item, List<@Nullable Object[]> rows) {
        var failure = item.failure().map(text -> Errors.ofStatement(text, item.failureCode(), limits.stop()));
        var inMemory = Rows.of(rows);
        if (failure.isEmpty())
            return new Result.Done(item.columns(), inMemory, item.rowsAffected().orElse(0), item.rowid());
        if (rows.isEmpty() || !onlyReads || call.statements().size() > 1) return new Result.Failed(failure.get());
        return new Result.Done(item.columns(), Rows.thenFailing(inMemory, failure.get()), 0, OptionalLong.empty());
    }

    /// A statement of which the cluster remembers only that it has run, and of the last one also the count.
    private Result remembered(Answer.Item item) throws SQLException {
        if (call.statements().size() == 1
                && SqlKind.of(call.statements().get(0).text()).mayReturnRows()) {
            throw new SQLNonTransientException(
                    "the statement was carried out, but the rows that it returned were lost with a node;"
                            + " do not run it again, read the data with a query",
                    "RQ001");
        }
        var count = item.rowsAffected().orElse(Statement.SUCCESS_NO_INFO);
        return new Result.Done(List.of(), Rows.of(List.of()), count, item.rowid());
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
