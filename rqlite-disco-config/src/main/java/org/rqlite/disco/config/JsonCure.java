// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.config;

import java.util.Optional;
import java.util.regex.Pattern;

/// What an operator most likely did who gave a text that is no JSON, and what to do about it.
final class JsonCure {
    private static final String TYPOGRAPHIC = "‘’‚‛“”„‟«»";
    // no more than a path would hold: what else stands there may be a password
    private static final Pattern PATH =
            Pattern.compile("(?:/|\\./|\\.\\./|~/)[\\w.+/-]{1,1000}|[\\w.+/-]{1,1000}\\.json");

    private JsonCure() {}

    static Optional<String> of(JsonFault fault) {
        var start = fault.text().length() - fault.text().stripLeading().length();
        return fault.at() == start ? ofBeginning(fault) : ofPlace(fault);
    }

    private static Optional<String> ofBeginning(JsonFault fault) {
        var text = fault.text().strip();
        if (PATH.matcher(text).matches()) {
            return Optional.of("this looks like a path, but no such file can be read: " + text);
        }
        if (fault.isAtEnd()) return Optional.empty();
        int character = fault.character();
        if (character == '\'' || character == '`') {
            return Optional.of("the text begins with a shell quote that was not removed: give it without the"
                    + " quotes around it, such as {\"name\": \"rqlite\"}");
        }
        if (character == '\\') {
            return Optional.of("the text begins with a backslash left over from shell or orchestrator escaping: "
                    + "give it without backslashes, such as {\"name\": \"rqlite\"}");
        }
        if (TYPOGRAPHIC.indexOf(character) >= 0) {
            return Optional.of("the text begins with a typographic quote: give it without the quotes around it");
        }
        return Optional.of("give JSON, such as {\"name\": \"rqlite\"}, or the path of a file that holds it");
    }

    private static Optional<String> ofPlace(JsonFault fault) {
        if (fault.isAtEnd()) return Optional.of("the text is cut off, or a quote or bracket is not closed");
        var key = fault.expected() == JsonFault.Expected.KEY;
        var value = fault.expected() == JsonFault.Expected.VALUE;
        int character = fault.character();
        if (character == '\'' && fault.expected() == JsonFault.Expected.END) {
            return Optional.of("the text ends with a shell quote that was not removed: remove the quote");
        }
        if (character == '\'' && (key || value)) return Optional.of("JSON requires double quotes");
        if (TYPOGRAPHIC.indexOf(character) >= 0)
            return Optional.of("JSON requires plain double quotes, not typographic ones");
        if (character == '\\' && (key || value)) {
            return Optional.of(
                    "a backslash is left over from shell or orchestrator escaping: give the text without backslashes");
        }
        if (character == '/') return Optional.of("JSON has no comments");
        if ((character == '}' || character == ']') && (key || value)) {
            return Optional.of("a value is missing, or there is a comma before the closing bracket");
        }
        if (key) {
            return Optional.of(
                    "a key must be in double quotes; a shell removes them unless the whole text is in single quotes");
        }
        if (value) return Optional.of("a string must be in double quotes");
        return Optional.empty();
    }
}
