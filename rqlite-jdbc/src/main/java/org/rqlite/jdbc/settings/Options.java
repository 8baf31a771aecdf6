// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.settings;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns named values into settings. It also knows the names of rqlite's own driver, `io.rqlite.jdbc.L4Driver`.
final class Options {
    private static final Map<String, Setting> IN_SECONDS = Map.of(
            "timeoutSec", Setting.NETWORK_TIMEOUT,
            "dbTimeoutSec", Setting.QUERY_TIMEOUT,
            "linearizableTimeoutSec", Setting.LINEARIZABLE_TIMEOUT,
            "freshnessSec", Setting.FRESHNESS);
    private static final Map<String, Fixed> FIXED = Map.of(
            "insecure",
                    new Fixed(
                            "false",
                            "certificates are always verified; name the node's certificate or its CA in cacert"),
            "queue", new Fixed("false", "a queued write has no result and can be lost; use a batch for many writes"),
            "wait", new Fixed("true", "the driver always waits for the result of a write"),
            "retries", new Fixed("0", "the driver sends a call again until failoverTimeout has passed"),
            "baseUrl", new Fixed("", "the addresses of the nodes belong at the start of the URL"));

    /// An option of which only the value is accepted that says what this driver does anyway.
    private record Fixed(String value, String reason) {}

    private Options() {}

    /// Reads `name=value&name=value`, percent-encoded, in which each name must be known.
    static Map<Setting, String> ofQuery(String query) throws SQLException {
        var values = new EnumMap<Setting, String>(Setting.class);
        var names = new HashSet<String>();
        var afterSecret = false;
        for (var option : query.split("&", -1)) {
            if (option.isEmpty()) continue;
            var equals = option.indexOf('=');
            var name = equals < 0 ? option : option.substring(0, equals);
            if (names().noneMatch(name::equals)) throw unknown(name, afterSecret);
            if (equals < 0) throw Settings.invalid("the option " + name + " needs a value, as in " + name + "=VALUE");
            if (!names.add(name)) throw Settings.invalid("the URL has the option " + name + " twice");
            put(values, name, decoded(name, option.substring(equals + 1)));
            afterSecret = name.toLowerCase(Locale.ROOT).endsWith("password");
        }
        return values;
    }

    /// Reads the properties that it knows. Tools send others of their own.
    static Map<Setting, String> of(Properties properties) throws SQLException {
        var values = new EnumMap<Setting, String>(Setting.class);
        for (var name : names().toList()) {
            var value = properties.containsKey(name) ? properties.get(name) : properties.getProperty(name);
            if (value != null)
                put(values, name, value instanceof char[] secret ? new String(secret) : value.toString());
        }
        return values;
    }

    private static void put(Map<Setting, String> values, String name, String value) throws SQLException {
        if (value.isEmpty()) return; // a field of a form that was left blank
        var fixed = FIXED.get(name);
        var inSeconds = IN_SECONDS.get(name);
        if (fixed != null) {
            if (fixed.value.equalsIgnoreCase(value)) return;
            throw Settings.invalid("the option " + name + " is not supported: " + fixed.reason);
        } else if (inSeconds != null) {
            if (!value.matches("[0-9]{1,6}")) throw Settings.invalid(name + " must be a whole number of seconds");
            values.put(inSeconds, value + "s");
        } else {
            var key = name.equals("redirect") ? Setting.FOLLOW_LEADER.key() : name;
            for (var setting : Setting.values()) {
                if (setting.key().equals(key)) values.put(setting, setting.checked(value));
            }
        }
    }

    private static String decoded(String name, String value) throws SQLException {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) { // whose message quotes the value
            throw Settings.invalid("the value of " + name + " is not percent-encoded; write % as %25");
        }
    }

    /// The names of the settings come last, so that they win over their other names.
    private static Stream<String> names() {
        return Stream.of(
                        FIXED.keySet().stream().sorted(),
                        IN_SECONDS.keySet().stream().sorted(),
                        Stream.of("redirect"),
                        Arrays.stream(Setting.values()).map(Setting::key))
                .flatMap(names -> names);
    }

    private static SQLException unknown(String name, boolean afterSecret) {
        var nearest = names().filter(known -> !FIXED.containsKey(known))
                .min(Comparator.comparingInt(known -> distance(known, name)))
                .orElseThrow();
        // What follows a password may be the rest of it.
        if (afterSecret) {
            return Settings.invalid("the option after the password is unknown; did you mean " + nearest
                    + "? In a password, write & as %26");
        }
        var shown = name.replaceFirst("(?s)\\W.*", "...");
        return Settings.invalid("the URL has the unknown option " + shown + "; did you mean " + nearest + "?");
    }

    /// Levenshtein's distance, whatever the case.
    private static int distance(String one, String other) {
        var row = IntStream.rangeClosed(0, other.length()).toArray();
        for (var i = 0; i < one.length(); i++) {
            var diagonal = row[0]++;
            for (var j = 0; j < other.length(); j++) {
                var changed = diagonal + (one.regionMatches(true, i, other, j, 1) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(changed, Math.min(row[j], diagonal) + 1);
            }
        }
        return row[other.length()];
    }
}
