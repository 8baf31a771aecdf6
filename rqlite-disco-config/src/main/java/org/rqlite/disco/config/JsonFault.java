// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.config;

import tools.jackson.core.TokenStreamContext;

/// The place where a text stops being JSON. The most common faults have the words of Go's `encoding/json`, which
/// operators search for.
///
/// @param text the whole text
/// @param at index of the first wrong character or word; the length of the text if it ends too early
/// @param expected what should have stood there
record JsonFault(String text, int at, Expected expected) {
    /// What a parser looks for.
    enum Expected {
        VALUE(" looking for beginning of value"),
        KEY(" looking for beginning of object key string"),
        END(" after top-level value"),
        OTHER("");

        private final String phrase;

        Expected(String phrase) {
            this.phrase = phrase;
        }
    }

    /// @param at where Jackson has stopped
    /// @param within the object or array that it was reading
    static JsonFault of(String text, long at, TokenStreamContext within) {
        int index = Math.clamp(at, 0, text.length());
        var before = text.substring(0, index).stripTrailing();
        var expected = Expected.OTHER;
        if (before.isEmpty()) expected = Expected.VALUE;
        else if (within.inRoot()) expected = Expected.END;
        // a control character is a fault within a string, too
        else if (index < text.length() && text.charAt(index) >= ' ') {
            var last = before.charAt(before.length() - 1);
            if (last == '{' || (last == ',' && within.inObject())) expected = Expected.KEY;
            else if (last == ':' || last == '[' || last == ',') expected = Expected.VALUE;
        }
        return new JsonFault(text, index, expected);
    }

    String message() {
        var fault = isAtEnd() ? "unexpected end of JSON input" : "invalid character " + shown() + expected.phrase;
        return fault + place() + JsonCure.of(this).map(cure -> ": " + cure).orElse("");
    }

    boolean isAtEnd() {
        return at == text.length();
    }

    /// The wrong character; not to be asked for at the end.
    int character() {
        return text.codePointAt(at);
    }

    private String shown() {
        int character = character();
        return switch (character) {
            case '\'' -> "'\\''";
            case '\\' -> "'\\\\'";
            case '\n' -> "'\\n'";
            case '\r' -> "'\\r'";
            case '\t' -> "'\\t'";
            default ->
                isVisible(character) ? "'" + Character.toString(character) + "'" : "'\\u%04x'".formatted(character);
        };
    }

    private static boolean isVisible(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.UNASSIGNED,
                    Character.PRIVATE_USE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR -> character == ' ';
            default -> true;
        };
    }

    private String place() {
        var before = text.substring(0, at);
        var lineStart = before.lastIndexOf('\n') + 1;
        var line = 1 + before.chars().filter(character -> character == '\n').count();
        var column = 1 + before.codePointCount(lineStart, at);
        return " at line " + line + ", column " + column;
    }
}
