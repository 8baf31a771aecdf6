// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.config;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.rqlite.api.disco.DiscoveryConfigException;
import tools.jackson.core.io.JsonStringEncoder;

/// JSON that another program wrote, such as the answer of a service or the value of a key in a registry.
///
/// Unlike [DiscoveryConfig] it ignores what is not asked for, and a value of another type counts as absent.
public final class JsonDocument {
    /// The length of the longest text that is read.
    public static final int CHARACTERS_MAX = 4 << 20;

    private final JsonValue value;

    private JsonDocument(JsonValue value) {
        this.value = value;
    }

    /// Reads a text of at most 16 levels.
    ///
    /// @param json any value
    /// @return empty if it is no JSON, or beyond the bounds
    public static Optional<JsonDocument> parse(String json) {
        try {
            return Optional.of(new JsonDocument(JsonReader.read(json, CHARACTERS_MAX)));
        } catch (DiscoveryConfigException _) { // its advice is for settings
            return Optional.empty();
        }
    }

    /// Writes a string.
    ///
    /// @param text any
    /// @return escaped and in quotes
    public static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, quoted);
        return quoted.append('"').toString();
    }

    /// Writes an object of strings.
    ///
    /// @param members by name
    /// @return without spaces
    public static String object(SequencedMap<String, String> members) {
        return members.entrySet().stream()
                .map(member -> quoted(member.getKey()) + ":" + quoted(member.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /// A string.
    ///
    /// @param path names of members, from the outside in; none for this value itself
    /// @return empty if no string stands there
    public Optional<String> text(String... path) {
        return at(path) instanceof JsonValue.Text(var text) ? Optional.of(text) : Optional.empty();
    }

    /// A whole number.
    ///
    /// @param path as for [#text]
    /// @return empty if no whole number of at most 18 characters stands there
    public Optional<Long> whole(String... path) {
        return at(path) instanceof JsonValue.Whole(var digits) && digits.length() <= 18
                ? Optional.of(Long.parseLong(digits))
                : Optional.empty();
    }

    /// `true` or `false`.
    ///
    /// @param path as for [#text]
    /// @return empty if neither stands there
    public Optional<Boolean> toggle(String... path) {
        return at(path) instanceof JsonValue.Toggle(var on) ? Optional.of(on) : Optional.empty();
    }

    /// The elements of an array, or the values of an object.
    ///
    /// @param path as for [#text]
    /// @return in order; none if something else stands there
    public List<JsonDocument> values(String... path) {
        List<JsonValue> values = switch (at(path)) {
            case JsonValue.Items(var items) -> items;
            case JsonValue.Members(var members) ->
                members.stream().map(JsonValue.Member::value).toList();
            default -> List.of();
        };
        return values.stream().map(JsonDocument::new).toList();
    }

    private JsonValue at(String... path) {
        var found = value;
        for (var name : path) {
            var members = found instanceof JsonValue.Members(var all) ? all : List.<JsonValue.Member>of();
            found = new JsonValue.Nothing();
            // of two members with one name the last counts, as in Go
            for (var member : members) if (member.name().equals(name)) found = member.value();
        }
        return found;
    }
}
