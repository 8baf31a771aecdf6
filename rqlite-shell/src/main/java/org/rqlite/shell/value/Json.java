// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.value;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/// Converts between values and JSON.
public final class Json {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .build();

    private Json() {}

    public static JsonParser parser(InputStream in) {
        return FACTORY.createParser(ObjectReadContext.empty(), in);
    }

    public static JsonParser parser(Reader in) {
        return FACTORY.createParser(ObjectReadContext.empty(), in);
    }

    /// The value of a document, or [Value#NULL] if it is not JSON.
    public static Value parse(byte[] document) {
        try (var parser = parser(new ByteArrayInputStream(document))) {
            return parser.nextToken() == null ? Value.NULL : read(parser);
        } catch (JacksonException _) {
            return Value.NULL;
        }
    }

    /// Reads the value that begins at the parser's current token.
    public static Value read(JsonParser parser) {
        var token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING) return new Value.Text(parser.getString());
        if (token == JsonToken.VALUE_NULL) return Value.NULL;
        if (token == JsonToken.START_ARRAY) {
            var items = new ArrayList<Value>();
            while (parser.nextToken() != JsonToken.END_ARRAY) items.add(read(parser));
            return new Value.Items(items);
        }
        if (token != JsonToken.START_OBJECT) return new Value.Literal(parser.getString());
        var members = new LinkedHashMap<String, Value>();
        for (var name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            members.put(name, read(parser));
        }
        return new Value.Members(members);
    }

    /// The BLOB for which `{"blob":"…"}` stands in a row; any other value as it is.
    public static Value cell(Value value) {
        if (value.members().size() != 1 || !(value.member("blob") instanceof Value.Text(var text))) return value;
        try {
            var blob = Value.Blob.of(Base64.getDecoder().decode(text));
            return blob.text().equals(text) ? blob : value;
        } catch (IllegalArgumentException _) {
            return value;
        }
    }

    public static String quoted(String text) {
        return write(new Value.Text(text));
    }

    public static String write(Value value) {
        var json = new StringBuilder();
        append(value, json);
        return json.toString();
    }

    private static void append(Value value, StringBuilder json) {
        switch (value) {
            case Value.Literal(var text) -> json.append(text);
            case Value.Text(var text) -> {
                json.append('"');
                if (needsEscapes(text)) JsonStringEncoder.getInstance().quoteAsString(text, json);
                else json.append(text);
                json.append('"');
            }
            case Value.Null _ -> json.append("null");
            case Value.Blob(var text) ->
                json.append("{\"blob\":\"").append(text).append("\"}");
            case Value.Items(var items) -> {
                json.append('[');
                for (int i = 0; i < items.size(); i++) append(items.get(i), i == 0 ? json : json.append(','));
                json.append(']');
            }
            case Value.Members(var members) -> {
                int start = json.append('{').length();
                members.forEach((name, member) -> {
                    append(new Value.Text(name), json.length() == start ? json : json.append(','));
                    append(member, json.append(':'));
                });
                json.append('}');
            }
        }
    }

    private static boolean needsEscapes(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') return true;
        }
        return false;
    }

    /// Names for the members of an object. A name that comes again gets a number, as in SQLite: `id`, `id:1`.
    public static List<String> distinct(List<String> columns) {
        var names = new LinkedHashSet<String>();
        for (var column : columns) {
            var name = column;
            for (int n = 1; !names.add(name); n++) name = column + ":" + n;
        }
        return List.copyOf(names);
    }
}
