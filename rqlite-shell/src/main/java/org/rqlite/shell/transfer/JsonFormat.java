// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;

/// Objects of JSON, one after the other or in one array. An object or array within a row becomes its text.
final class JsonFormat implements Format {
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();

    @Override
    public void read(BufferedReader text, Consumer<Line> rows) {
        long number = 0; // of the object that is being read
        try (var parser = Json.parser(text)) {
            var token = parser.nextToken();
            if (token == JsonToken.START_ARRAY) token = parser.nextToken();
            for (; token != null; token = parser.nextToken()) {
                if (token == JsonToken.END_ARRAY) continue;
                number = parser.currentTokenLocation().getLineNr();
                var line = new Line(number, new ArrayList<>());
                if (token != JsonToken.START_OBJECT)
                    throw line.fault("is not an object: write each row as {\"column\": value, …}");
                Json.read(parser).members().forEach((name, value) -> put(line, name, value));
                rows.accept(line);
                number = 0;
            }
        } catch (JacksonException e) {
            if (number == 0 && e.getLocation() != null) number = e.getLocation().getLineNr();
            var reason = e.getOriginalMessage().replaceFirst("(?s)( \\((start marker|for |not recog)|: enable).*", "");
            throw new ShellException("line " + number + " is not valid JSON, so correct or remove it: " + reason);
        }
    }

    private void put(Line line, String name, Value value) {
        int position = positions.computeIfAbsent(Table.key(name), _ -> {
            names.add(name.strip());
            return names.size() - 1;
        });
        if (position >= COLUMNS_MAX)
            throw line.fault("brings the number of keys above " + COLUMNS_MAX + ": nest the rare ones in an object");
        while (line.values().size() <= position) line.values().add(Value.NULL);
        if (!line.values().set(position, stored(Json.cell(value))).isNull())
            throw line.fault("has the key " + Line.quoted(name) + " in two spellings: rename one");
    }

    private static Value stored(Value value) {
        return switch (value) {
            case Value.Items _, Value.Members _ -> new Value.Text(Json.write(value));
            case Value.Literal(var text) when Character.isLetter(text.charAt(0)) -> Value.of(value.isTrue() ? 1 : 0);
            // an integer beyond 64 bits would lose digits
            case Value.Literal(var text)
            when text.length() > 18 && text.matches("-?\\d+") && value.whole() == 0 -> new Value.Text(text);
            case Value.Literal _, Value.Text _, Value.Blob _, Value.Null _ -> value;
        };
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public String description() {
        return "JSON Lines";
    }
}
