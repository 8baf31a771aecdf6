// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.value;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A value of JSON, or a BLOB. What is absent reads as [#NULL].
public sealed interface Value {
    Value NULL = new Null();

    final class Null implements Value {
        private Null() {}

        @Override
        public String text() {
            return "";
        }
    }

    record Text(String text) implements Value {}

    /// Stands in JSON as it is: a number with the digits of its source, `true` or `false`.
    record Literal(String text) implements Value {}

    /// Bytes, whose text is base64.
    record Blob(String text) implements Value {
        public static Blob of(byte[] bytes) {
            return new Blob(Base64.getEncoder().encodeToString(bytes));
        }

        /// As a literal of SQL.
        public String hex() {
            return "x'" + HexFormat.of().formatHex(Base64.getDecoder().decode(text)) + "'";
        }

        /// As an array of numbers.
        public Value numbers() {
            var numbers = new ArrayList<Value>();
            for (var each : Base64.getDecoder().decode(text)) numbers.add(Value.of(each & 0xff));
            return new Items(numbers);
        }
    }

    record Items(List<Value> items) implements Value {
        @Override
        public String text() {
            return items.stream().map(item -> item.textOr("<nil>")).collect(Collectors.joining(" ", "[", "]"));
        }
    }

    record Members(Map<String, Value> members) implements Value {
        @Override
        public String text() {
            var text = new StringJoiner(" ", "map[", "]");
            new TreeMap<>(members).forEach((name, value) -> text.add(name + ":" + value.textOr("<nil>")));
            return text.toString();
        }
    }

    static Value of(long number) {
        return new Literal(Long.toString(number));
    }

    /// The text as rqlite's shell prints it; empty for [#NULL].
    String text();

    default String textOr(String forNull) {
        return isNull() ? forNull : text();
    }

    default boolean isNull() {
        return this instanceof Null;
    }

    default boolean isTrue() {
        return text().equals("true");
    }

    /// Zero if it is no integer.
    default long whole() {
        try {
            return isNull() ? 0 : Long.parseLong(text());
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    default List<Value> items() {
        return List.of();
    }

    default Map<String, Value> members() {
        return Map.of();
    }

    default Value member(String name) {
        return members().getOrDefault(name, NULL);
    }
}
