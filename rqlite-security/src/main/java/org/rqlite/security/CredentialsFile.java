// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rqlite.api.text.NearestName;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads one text of `-auth`. Nothing that it says quotes a password, as Jackson's own messages may.
final class CredentialsFile {
    private static final String EVERYBODY = "*";
    private static final String ALL = "all";
    private static final String FORM = "write [{\"username\": \"bob\", \"password\": \"...\", \"perms\": [\"query\"]}]";
    private static final List<String> KEYS = List.of("username", "password", "perms");
    private static final List<String> WORDS = Stream.concat(
                    Stream.of(ALL), Stream.of(Permission.values()).map(Permission::word))
            .toList();

    private final Path file;
    private final JsonParser json;
    private final Map<String, Users.User> users = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    private CredentialsFile(Path file, JsonParser json) {
        this.file = file;
        this.json = json;
    }

    /// @throws SecurityFileException if it is malformed, or a user lacks name or password
    static Users parse(Path file, String text) {
        try (var json = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
            return new CredentialsFile(file, json).users();
        } catch (JacksonException e) {
            var at = e.getLocation();
            var place = at == null ? "" : " at line %d, column %d".formatted(at.getLineNr(), at.getColumnNr());
            throw new SecurityFileException(file, "is not valid JSON" + place + ": " + FORM);
        }
    }

    private Users users() {
        expect(json.nextToken() == JsonToken.START_ARRAY, "an array");
        while (json.nextToken() != JsonToken.END_ARRAY) entry();
        expect(json.nextToken() == null, "its end");
        if (users.isEmpty()) warn("names no user: every request is refused");
        var everybody = Optional.ofNullable(users.remove(EVERYBODY))
                .map(Users.User::permissions)
                .orElse(Set.of());
        var plain = new ArrayList<String>();
        users.forEach((name, user) -> {
            user.permissions().addAll(everybody);
            if (!user.password().isHashed()) plain.add(name);
        });
        if (!plain.isEmpty())
            warn("has plain-text passwords for " + String.join(", ", plain)
                    + ": replace them with hashes from rqlited hash-password");
        return new Users(everybody, Map.copyOf(users), List.copyOf(warnings));
    }

    private void entry() {
        expect(json.currentToken() == JsonToken.START_OBJECT, "an object");
        var line = line();
        var name = "";
        var password = "";
        var permissions = EnumSet.noneOf(Permission.class);
        while (json.nextToken() != JsonToken.END_OBJECT) {
            var key = json.currentName();
            if (json.nextToken() == JsonToken.VALUE_NULL) continue;
            switch (key.toLowerCase(Locale.ROOT)) { // as Go reads keys
                case "username" -> name = text();
                case "password" -> password = text();
                case "perms" -> permissions.addAll(permissions());
                default -> {
                    unknown("key", key, KEYS);
                    json.skipChildren();
                }
            }
        }
        check(name, password, line);
        if (users.put(name, new Users.User(new Password(password), permissions)) != null) {
            warn("names user " + name + " again in line " + line + ": only the last entry counts");
        }
    }

    private void check(String name, String password, int line) {
        if (name.isEmpty())
            throw new SecurityFileException(file, "has no username in the entry of line " + line + ": " + FORM);
        if (name.contains(":"))
            throw new SecurityFileException(
                    file,
                    "has a colon in the username of line " + line
                            + ": HTTP basic authentication cannot send it, so choose another username");
        warnOfInvisible("username", name, line);
        warnOfInvisible("password", password, line);
        var who = "user " + name + " in line " + line;
        if (name.equals(EVERYBODY)) {
            if (!password.isEmpty()) warn("has a password for " + who + ": the password is ignored");
        } else if (password.isEmpty()) {
            throw new SecurityFileException(
                    file,
                    "has no password for " + who + ": give one, or give the permissions to *, which is everybody");
        } else if (new Password(password).isDamaged()) {
            throw new SecurityFileException(
                    file,
                    "does not have a complete bcrypt hash of cost 4 to 16 for " + who
                            + ": make one with rqlited hash-password");
        }
    }

    private void warnOfInvisible(String key, String text, int line) {
        if (Invisible.isIn(text))
            warn("has a blank at one end or an invisible character in the %s of line %d:".formatted(key, line)
                    + " remove it, or clients must send it too");
    }

    private Set<Permission> permissions() {
        expect(json.currentToken() == JsonToken.START_ARRAY, "an array of permissions");
        var permissions = EnumSet.noneOf(Permission.class);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            var word = text();
            if (!WORDS.contains(word)) unknown("permission", word, WORDS);
            for (var permission : Permission.values()) {
                if (word.equals(ALL) || word.equals(permission.word())) permissions.add(permission);
            }
        }
        return permissions;
    }

    private String text() {
        expect(json.currentToken() == JsonToken.VALUE_STRING, "a string in quotes");
        var text = json.getString();
        expect(text.getBytes(StandardCharsets.UTF_8).length <= Credentials.BYTES_MAX, "a string of at most 1024 bytes");
        return text;
    }

    private void unknown(String kind, String word, List<String> known) {
        var cure = NearestName.of(word, known)
                .map(name -> "did you mean " + name + "?")
                .orElse("there are " + String.join(", ", known));
        warn("has the unknown %s \"%s\" in line %d, which does nothing: %s".formatted(kind, word, line(), cure));
    }

    private void expect(boolean found, String what) {
        if (!found) throw new SecurityFileException(file, "should have " + what + " in line " + line() + ": " + FORM);
    }

    private int line() {
        return json.currentLocation().getLineNr();
    }

    private void warn(String text) {
        warnings.add(file + " " + text);
    }
}
