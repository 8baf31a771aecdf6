// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.JsonReader;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.transport.Column;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Reply;

/// Reads what `/db/statements` or `/db/tx` answers, as it comes: results with their rows, then the rest.
final class Answer {
    private static final int REFUSAL_BYTES_MAX = 1 << 20;
    private static final int SHOWN_LENGTH_MAX = 200;
    private static final int COLUMNS_MAX = 32_767; // SQLite's

    private final Response response;
    private final JsonReader json;
    private final Consumer<Answer> onEnd;
    private boolean hasResults;
    private long index = -1;
    private String leader = "";
    private String transaction = "";
    private boolean repeated;
    private boolean partial;
    private @Nullable String error;
    private String code = "";
    private int sqliteCode;

    /// One result. What follows its rows is known once they have been read.
    final class Item {
        private List<Column> columns = List.of();
        private boolean inRows;
        private OptionalLong rowsAffected = OptionalLong.empty();
        private OptionalLong rowid = OptionalLong.empty();
        private @Nullable String failure;
        private int failureCode;
        private String digest = "";
        private String stamp = "";

        private void readUpToRows() throws IOException {
            while (!inRows && json.hasMember()) {
                switch (json.name()) {
                    case "columns" -> columns = readColumns();
                    case "rows_affected" -> rowsAffected = OptionalLong.of(json.integer());
                    case "rowid" -> rowid = OptionalLong.of(json.integer());
                    case "error" -> failure = json.string();
                    case "sqlite_code" -> failureCode = (int) json.integer();
                    case "stamp" -> stamp = json.string();
                    case "digest" -> digest = json.string();
                    case "rows" -> {
                        json.beginArray();
                        inRows = true;
                    }
                    default -> json.skip();
                }
            }
        }

        /// The next row, or null after the last.
        @Nullable
        Object @Nullable [] row() throws IOException {
            while (inRows && !json.hasItem()) {
                inRows = false;
                readUpToRows();
            }
            return inRows ? readRow(columns.size()) : null;
        }

        /// The whole of it, once its rows have been read.
        Reply with(List<@Nullable Object[]> rows) {
            return new Reply(columns, rows, rowsAffected, rowid, failure(), failureCode, receipt());
        }

        List<Column> columns() {
            return columns;
        }

        OptionalLong rowid() {
            return rowid;
        }

        Optional<String> failure() {
            return Optional.ofNullable(failure);
        }

        Receipt receipt() {
            return new Receipt(stamp, digest);
        }

        /// SQLite's extended code of the failure.
        int failureCode() {
            return failureCode;
        }
    }

    private Answer(Response response, InputStream body, Consumer<Answer> onEnd) {
        this.response = response;
        this.json = new JsonReader(body);
        this.onEnd = onEnd;
    }

    /// Reads up to the first result.
    ///
    /// @param onEnd is given the answer when its index and its leader are known, also if it is a refusal
    /// @throws Refusal if the request has failed as a whole
    static Answer begin(Response response, Consumer<Answer> onEnd) throws IOException {
        if (response.status() != 200) throw refusal(response, onEnd);
        var answer = new Answer(response, response, onEnd);
        answer.json.beginObject();
        if (answer.readUpToResults()) return answer;
        answer.end();
        throw new MalformedJsonException("results");
    }

    private static Refusal refusal(Response response, Consumer<Answer> onEnd) throws IOException {
        var body = new byte[0];
        var answer = new Answer(response, InputStream.nullInputStream(), onEnd);
        try {
            body = response.readNBytes(REFUSAL_BYTES_MAX);
            answer = new Answer(response, new ByteArrayInputStream(body), onEnd);
            answer.json.beginObject();
            answer.readUpToResults();
        } catch (IOException e) {
            // plain text, or cut off: the status says enough
        }
        if (answer.error != null && !answer.code.isEmpty()) {
            onEnd.accept(answer);
            return answer.asRefusal(answer.error);
        }
        return new Refusal(
                explain(response, body),
                response.status(),
                "",
                0,
                !response.version().isEmpty());
    }

    private static String explain(Response response, byte[] body) {
        var status = response.status();
        if (status == 401)
            return "the user or the password is wrong or missing, or the user lacks the permission query";
        if ((status == 404 || status == 405) && !response.version().isEmpty()) {
            return "this node (" + printable(response.version())
                    + ") has no /db/statements or no /db/tx; the driver needs a"
                    + " current rqlite for the JVM, and works neither with an older one nor with rqlite in Go";
        }
        var text = printable(new String(body, StandardCharsets.UTF_8));
        return "HTTP status " + status + (response.version().isEmpty() ? " without a node's version" : "")
                + (text.isEmpty() ? "" : ": " + text);
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), SHOWN_LENGTH_MAX))
                .replaceAll("[\\p{Cc}\\s]+", " ")
                .strip();
    }

    private Refusal asRefusal(String message) {
        return new Refusal(message, response.status(), code, sqliteCode, true);
    }

    private boolean readUpToResults() throws IOException {
        while (json.hasMember()) {
            switch (json.name()) {
                case "results" -> {
                    if (hasResults) throw new MalformedJsonException("results only once");
                    json.beginArray();
                    hasResults = true;
                    return true;
                }
                case "index" -> index = json.integer();
                case "leader" -> leader = json.string();
                case "tx" -> transaction = json.string();
                case "repeated" -> repeated = json.bool();
                case "partial" -> partial = json.bool();
                case "error" -> error = json.string();
                case "code" -> code = json.string();
                case "sqlite_code" -> sqliteCode = (int) json.integer();
                default -> json.skip();
            }
        }
        return false;
    }

    /// The next result, once all rows of the one before have been read. After the last, it reads the rest.
    ///
    /// @throws Refusal if the request has failed after its first results
    Optional<Item> next() throws IOException {
        if (!json.hasItem()) {
            readUpToResults();
            end();
            return Optional.empty();
        }
        var item = new Item();
        json.beginObject();
        item.readUpToRows();
        return Optional.of(item);
    }

    /// Reads the rest of an answer that has no further result.
    void finish() throws IOException {
        if (next().isPresent()) throw new MalformedJsonException("no more results than statements");
    }

    private void end() throws IOException {
        json.end();
        onEnd.accept(this);
        if (error != null) throw asRefusal(error);
        if (index < 0) throw new MalformedJsonException("an index");
    }

    private List<Column> readColumns() throws IOException {
        var columns = new ArrayList<Column>();
        json.beginArray();
        while (json.hasItem()) {
            if (columns.size() == COLUMNS_MAX) throw new MalformedJsonException("fewer columns");
            var name = "";
            var type = "";
            var table = "";
            json.beginObject();
            while (json.hasMember()) {
                switch (json.name()) {
                    case "name" -> name = json.string();
                    case "type" -> type = json.string();
                    case "table" -> table = json.string();
                    default -> json.skip();
                }
            }
            columns.add(new Column(name, type, table));
        }
        return columns;
    }

    private @Nullable Object[] readRow(int width) throws IOException {
        @Nullable Object[] row = new @Nullable Object[width];
        json.beginArray();
        for (var i = 0; i < width; i++) {
            if (!json.hasItem()) throw new MalformedJsonException("a value for each column");
            row[i] = json.atObject() ? readBlob(json) : json.scalar();
            if (row[i] instanceof Boolean) throw new MalformedJsonException("a value of SQLite");
        }
        if (json.hasItem()) throw new MalformedJsonException("a column for each value");
        return row;
    }

    static byte[] readBlob(JsonReader json) throws IOException {
        json.beginObject();
        if (!json.hasMember() || !json.name().equals("blob")) throw new MalformedJsonException("a blob");
        var base64 = json.string();
        if (json.hasMember()) throw new MalformedJsonException("the end of a blob");
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new MalformedJsonException("Base64");
        }
    }

    Response response() {
        return response;
    }

    /// The index in the log that the node has told; negative if none.
    long index() {
        return index;
    }

    /// The URL of the leader; empty if it is unknown or has answered itself.
    String leader() {
        return leader;
    }

    /// The id of the transaction; empty unless it is open.
    String transaction() {
        return transaction;
    }

    String code() {
        return code;
    }

    /// Which try the results come from.
    ///
    /// @param inDoubt whether an earlier one may have written
    Reply.Source source(boolean inDoubt) {
        if (partial) return Reply.Source.PARTIAL;
        if (repeated) return Reply.Source.REPEATED;
        return inDoubt ? Reply.Source.LATER_TRY : Reply.Source.ONLY_TRY;
    }
}
