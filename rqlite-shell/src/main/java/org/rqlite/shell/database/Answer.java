// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.database;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Response;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// The answer to some statements, in either form, without the rows.
///
/// @param whole the members beside `results`
/// @param results one for each statement, up to the first that has failed
public record Answer(Value whole, List<Value> results) {
    static final Answer EMPTY = new Answer(Value.NULL, List.of());

    /// Reads a successful response and closes it. The rows go to the sink as they arrive; the caller ends the sink.
    static Answer read(Response response, RowSink sink) {
        try (var body = response.successful();
                var parser = Json.parser(body)) {
            var whole = new HashMap<String, Value>();
            var results = new ArrayList<Value>();
            parser.nextToken();
            for (var name = parser.nextName(); name != null; name = parser.nextName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("results")) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) results.add(result(parser, sink));
                    whole.put(name, Value.NULL);
                } else {
                    whole.put(name, Json.read(parser));
                }
            }
            if (whole.containsKey("results") || whole.containsKey("error"))
                return new Answer(new Value.Members(whole), results);
            throw new ShellException("the answer is not that of an rqlite node: " + response.message());
        } catch (JacksonException e) {
            throw new ShellException("the answer is not complete JSON: " + e.getOriginalMessage());
        }
    }

    private static Value result(JsonParser parser, RowSink sink) {
        var members = new HashMap<String, Value>();
        for (var name = parser.nextName(); name != null; name = parser.nextName()) {
            if (parser.nextToken() == JsonToken.START_ARRAY && (name.equals("values") || name.equals("rows"))) {
                while (parser.nextToken() == JsonToken.START_ARRAY) {
                    var row = new ArrayList<Value>();
                    while (parser.nextToken() != JsonToken.END_ARRAY) row.add(Json.cell(Json.read(parser)));
                    sink.row(row);
                }
                continue;
            }
            var value = Json.read(parser);
            members.put(name, value);
            if (name.equals("columns"))
                sink.begin(value.items().stream().map(Answer::columnName).toList());
        }
        return new Value.Members(members);
    }

    private static String columnName(Value column) {
        return column instanceof Value.Members ? column.member("name").text() : column.text();
    }

    public Value last() {
        return results.isEmpty() ? Value.NULL : results.getLast();
    }

    /// The error of the last statement, or the empty text.
    public String error() {
        return last().member("error").text();
    }

    /// Returns this, unless a statement has failed.
    public Answer successful() {
        if (!error().isEmpty()) throw new ShellException(Failure.STATEMENT, error());
        return this;
    }
}
