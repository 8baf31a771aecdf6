// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.settings;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// What a URL, the `Properties` or a data source can say about a connection. `docs/jdbc.md` has the same table.
public enum Setting {
    USER("user", Kind.TEXT, "", "The name of the user, if the nodes run with -auth"),
    PASSWORD("password", Kind.SECRET, "", "The password of the user"),
    LEVEL("level", Kind.LEVEL, "linearizable", "The consistency level of reads"),
    FRESHNESS(
            "freshness",
            Kind.DURATION,
            "0",
            "At level none or auto, the longest time since a node heard from the leader"),
    FRESHNESS_STRICT(
            "freshnessStrict",
            Kind.SWITCH,
            "false",
            "With freshness, the node must also have applied what it has heard of"),
    LINEARIZABLE_TIMEOUT(
            "linearizableTimeout",
            Kind.DURATION,
            "0",
            "How long a node may take to catch up for a linearizable read; 0 leaves it to the node"),
    CONNECT_TIMEOUT(
            "connectTimeout",
            Kind.DURATION,
            "5s",
            "How long a node may take to accept a connection or to show that it is alive"),
    FAILOVER_TIMEOUT(
            "failoverTimeout",
            Kind.DURATION,
            "30s",
            "How long a call is sent again after its first failure; 0 means never"),
    QUERY_TIMEOUT(
            "queryTimeout", Kind.DURATION, "0", "The time limit of a statement that has none from setQueryTimeout"),
    NETWORK_TIMEOUT(
            "networkTimeout", Kind.DURATION, "0", "The longest wait for an answer if setNetworkTimeout has set none"),
    FOLLOW_LEADER(
            "followLeader",
            Kind.SWITCH,
            "true",
            "Whether the driver connects to the address that the leader advertises"),
    TLS("tls", Kind.SWITCH, "false", "Whether the driver uses HTTPS"),
    CACERT("cacert", Kind.TEXT, "", "A PEM file with the certificates to trust in place of those of the JVM"),
    CLIENT_CERT("clientCert", Kind.TEXT, "", "A PEM file with the certificate of the client and its chain"),
    CLIENT_KEY("clientKey", Kind.TEXT, "", "A PEM file with the unencrypted PKCS #8 key for clientCert"),
    TRUST_STORE("trustStore", Kind.TEXT, "", "A PKCS #12 or JKS file to use in place of cacert"),
    TRUST_STORE_PASSWORD("trustStorePassword", Kind.SECRET, "", "The password of trustStore"),
    KEY_STORE("keyStore", Kind.TEXT, "", "A PKCS #12 or JKS file to use in place of clientCert and clientKey"),
    KEY_STORE_PASSWORD("keyStorePassword", Kind.SECRET, "", "The password of keyStore and of its key");

    private enum Kind {
        TEXT,
        SECRET,
        SWITCH,
        DURATION,
        LEVEL
    }

    private static final Pattern DURATION = Pattern.compile("0|([0-9]{1,6})(ms|s|m|h)");

    private final String key;
    private final Kind kind;
    private final String byDefault;
    private final String description;

    Setting(String key, Kind kind, String byDefault, String description) {
        this.key = key;
        this.kind = kind;
        this.byDefault = byDefault;
        this.description = description;
    }

    /// Its name in a URL, in `Properties` and as a property of the data source.
    public String key() {
        return key;
    }

    /// Its value if none is given; empty if it then has none.
    public String byDefault() {
        return byDefault;
    }

    /// What it means, without a full stop.
    public String description() {
        return description;
    }

    /// Whether its value is never shown.
    public boolean isSecret() {
        return kind == Kind.SECRET;
    }

    /// All its values; empty if they cannot be listed.
    public List<String> choices() {
        return switch (kind) {
            case SWITCH -> List.of("true", "false");
            case LEVEL -> List.of("none", "weak", "linearizable", "strong", "auto");
            case TEXT, SECRET, DURATION -> List.of();
        };
    }

    /// The value in its usual spelling. An error does not repeat the value, which may be a misplaced password.
    String checked(String value) throws SQLException {
        var lower = value.toLowerCase(Locale.ROOT);
        if (!choices().isEmpty()) {
            if (choices().contains(lower)) return lower;
            throw Settings.invalid(key + " must be one of " + String.join(", ", choices()));
        }
        if (kind == Kind.DURATION && !DURATION.matcher(value).matches()) {
            throw Settings.invalid(key + " must be 0 or a whole number with a unit, such as 500ms, 5s, 2m or 1h");
        }
        if (kind == Kind.TEXT && lower.contains("password=")) {
            throw Settings.invalid("the value of " + key + " contains another option; separate options with &");
        }
        return value;
    }

    static Duration duration(String checked) {
        var parts = DURATION.matcher(checked);
        if (!parts.matches() || parts.group(1) == null) return Duration.ZERO;
        var count = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "ms" -> Duration.ofMillis(count);
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            default -> Duration.ofHours(count);
        };
    }
}
