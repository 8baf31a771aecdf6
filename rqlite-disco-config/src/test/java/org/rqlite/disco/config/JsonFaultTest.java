// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.disco.DiscoveryConfigException;

class JsonFaultTest {
    /// A text, and how the message about it begins.
    static final List<Arguments> FAULTS = List.of(
            fault(
                    "'{\"name\":\"a\"}'",
                    "invalid character '\\'' looking for beginning of value at line 1, column 1: the"
                            + " text begins with a shell quote"),
            fault(
                    "`{}`",
                    "invalid character '`' looking for beginning of value at line 1, column 1: the text"
                            + " begins with a shell quote"),
            fault(
                    "{\"name\":\"a\"}'",
                    "invalid character '\\'' after top-level value at line 1, column 13: the text ends"
                            + " with a shell quote"),
            fault(
                    "{'name': 'a'}",
                    "invalid character '\\'' looking for beginning of object key string at line 1,"
                            + " column 2: JSON requires double quotes"),
            fault(
                    "{\"name\": 'a'}",
                    "invalid character '\\'' looking for beginning of value at line 1, column 10: JSON"
                            + " requires double quotes"),
            fault(
                    "\\{\"name\"}",
                    "invalid character '\\\\' looking for beginning of value at line 1, column 1: the text begins with a backslash"),
            fault(
                    "{\\\"name\\\": 1}",
                    "invalid character '\\\\' looking for beginning of object key string at line 1, column 2: a backslash"),
            fault(
                    "“{}”",
                    "invalid character '“' looking for beginning of value at line 1, column 1: the text begins with a typographic quote"),
            fault(
                    "{“name”: 1}",
                    "invalid character '“' looking for beginning of object key string at line 1, column"
                            + " 2: JSON requires plain double quotes"),
            fault(
                    "/etc/rqlite/disco.json",
                    "invalid character '/' looking for beginning of value at line 1, column 1: this looks like a path, but no such file can be read: /etc/rqlite/disco.json"),
            fault(
                    "./disco",
                    "invalid character '.' looking for beginning of value at line 1, column 1: this looks like a path"),
            fault(
                    "disco.json",
                    "invalid character 'd' looking for beginning of value at line 1, column 1: this looks like a path"),
            fault("name=rqlite", "invalid character 'n' looking for beginning of value at line 1, column 1: give JSON"),
            fault(
                    "rqlite",
                    "invalid character 'r' looking for beginning of value at line 1, column 1: give JSON, such as"),
            fault(
                    "{name: \"a\"}",
                    "invalid character 'n' looking for beginning of object key string at line 1, column"
                            + " 2: a key must be in double quotes"),
            fault(
                    "{\"name\": a}",
                    "invalid character 'a' looking for beginning of value at line 1, column 10: a"
                            + " string must be in double quotes"),
            fault(
                    "{\"name\": \"a\",}",
                    "invalid character '}' looking for beginning of object key string at line 1, column"
                            + " 14: a value is missing, or there is a comma"),
            fault(
                    "{\"name\": }",
                    "invalid character '}' looking for beginning of value at line 1, column 10: a value is missing"),
            fault(
                    "{\"a\": [1,]}",
                    "invalid character ']' looking for beginning of value at line 1, column 10: a value is missing"),
            fault("{\"name\" \"a\"}", "invalid character '\"' at line 1, column 9"),
            fault("{\"a\": 1 \"b\": 2}", "invalid character '\"' at line 1, column 9"),
            fault("{\"a\": [1 2]}", "invalid character '2' at line 1, column 10"),
            fault(
                    "{\n  \"a\": 1\n} // more",
                    "invalid character '/' after top-level value at line 3, column 3: JSON has no comments"),
            fault("{\"a\": \"x\ny\"}", "invalid character '\\n' at line 1, column 9"),
            fault("{\"a\": \"C:\\dir\"}", "invalid character 'd' at line 1, column 11"),
            fault("{\"a\": \"\\u00g0\"}", "invalid character 'g' at line 1, column 12"),
            fault("{\"a\": tru}", "invalid character 't' looking for beginning of value at line 1, column 7"),
            fault("{\"a\": -x}", "invalid character 'x' at line 1, column 8"),
            fault("{\"a\": 1.x}", "invalid character '.' at line 1, column 8"),
            fault("{\"a\": 1ex}", "invalid character 'e' at line 1, column 8"),
            fault("{\"a\": 01}", "invalid character '1' at line 1, column 8"),
            fault("{\"a\": 1}}", "invalid character '}' after top-level value at line 1, column 9"),
            fault("{} {}", "invalid character '{' after top-level value at line 1, column 4"),
            fault("{\"a\": \"x", "unexpected end of JSON input at line 1, column 9: the text is cut off"),
            fault("{\n\"a\":", "unexpected end of JSON input at line 2, column 5: the text is cut off"),
            fault("{", "unexpected end of JSON input at line 1, column 2: the text is cut off"));

    private static Arguments fault(String text, String message) {
        return Arguments.of(text, message);
    }

    @ParameterizedTest
    @FieldSource("FAULTS")
    void namesThePlaceAndTheCure(String text, String message) {
        assertThatThrownBy(() -> DiscoveryConfig.parse(text))
                .isInstanceOf(DiscoveryConfigException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", " [1, -0.5e+3, true, false, null, \"\\u00e4\\n\"] ", "\"x\"", "0", "{\"a\": {\"b\": []}}"})
    void findsNothingInJson(String text) {
        assertThat(JsonDocument.parse(text)).isPresent();
    }

    @Test
    void aDocumentIgnoresWhatIsNotAskedForOrOfAnotherType() {
        var json = JsonDocument.parse("{\"a\": {\"b\": \"x\", \"b\": \"y\"}, \"n\": 7, \"l\": [\"p\", 1]}")
                .orElseThrow();

        assertThat(json.text("a", "b")).contains("y");
        assertThat(json.text("n")).isEmpty();
        assertThat(json.text("n", "b")).isEmpty();
        assertThat(json.whole("n")).contains(7L);
        assertThat(json.values("l").stream().flatMap(item -> item.text().stream()))
                .containsExactly("p");
        assertThat(JsonDocument.parse("{} x")).isEmpty();
        assertThat(JsonDocument.parse(JsonDocument.quoted("\"\n")).flatMap(JsonDocument::text))
                .contains("\"\n");
    }

    @Test
    void readsOnBehindAByteOrderMark() {
        assertThat(DiscoveryConfig.parse("\uFEFF{\"name\": \"a\"}").text("name"))
                .contains("a");
    }

    @Test
    void holdsTheBounds() {
        var bounds = "JSON beyond bounds: at most 16 levels, 100 digits a number and 1000 characters a key";

        refused("{\"a\":".repeat(17) + "1" + "}".repeat(17), bounds);
        refused("[".repeat(500_000), bounds);
        refused("{\"a\": " + "9".repeat(101) + "}", bounds);
        refused("{\"" + "a".repeat(1001) + "\": 1}", bounds);
        refused(" ".repeat(1024 * 1024 - 1) + "{}", "a text of 1048577 characters, at most 1048576 are read");
        assertThat(DiscoveryConfig.parse("{\"a\":".repeat(16) + "1" + "}".repeat(16))
                        .isGiven())
                .isTrue();
    }

    private static void refused(String text, String message) {
        assertThatThrownBy(() -> DiscoveryConfig.parse(text))
                .isInstanceOf(DiscoveryConfigException.class)
                .hasMessage(message);
    }
}
