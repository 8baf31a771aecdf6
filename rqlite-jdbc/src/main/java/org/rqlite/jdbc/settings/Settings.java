// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.settings;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The nodes and the settings of one connection, all checked.
public final class Settings {
    private static final String PREFIX = "jdbc:rqlite:";
    private static final Pattern URL = Pattern.compile("(?s)(?:(sqlite|http|https):)?//([^/?]*)/?(?:\\?(.*))?");
    private static final int PORT = 4001;

    private final List<Address> nodes;
    private final Map<Setting, String> given;

    private Settings(List<Address> nodes, Map<Setting, String> given) {
        this.nodes = List.copyOf(nodes);
        this.given = given;
    }

    /// Whether this URL is meant for this driver, even if it is malformed.
    public static boolean accepts(String url) {
        return url.startsWith(PREFIX);
    }

    /// Reads a URL and properties, which win over the options of the URL.
    ///
    /// @throws SQLException with a message that never has a password in it
    public static Settings parse(String url, Properties properties) throws SQLException {
        var settings = read(url, properties);
        settings.checkTogether();
        return settings;
    }

    /// Reads as [#parse] does, but accepts settings that are not complete yet.
    public static Settings read(String url, Properties properties) throws SQLException {
        var parts = URL.matcher(accepts(url) ? url.substring(PREFIX.length()) : "");
        if (!parts.matches()) throw invalid("the URL must have the form jdbc:rqlite://host:port,host:port?name=value");
        var scheme = Objects.requireNonNullElse(parts.group(1), "");
        var port = switch (scheme) {
            case "http" -> 80;
            case "https" -> 443;
            default -> PORT;
        };
        var nodes = nodes(parts.group(2), port);
        var given = Options.ofQuery(Objects.requireNonNullElse(parts.group(3), ""));
        given.putAll(Options.of(properties));
        var settings = new Settings(nodes, given);
        if (scheme.startsWith("http")) settings.asRqlitesDriver(scheme);
        return settings;
    }

    private static List<Address> nodes(String list, int port) throws SQLException {
        if (list.contains("@")) throw invalid("give the user and the password as options, not before the host");
        var nodes = new ArrayList<Address>();
        for (var address : list.split(",", -1)) {
            nodes.add(Address.parse(address.strip(), port)
                    .orElseThrow(() -> invalid("address " + (nodes.size() + 1)
                            + " of the URL must have the form host, host:port or [IPv6]:port")));
        }
        return nodes.stream().distinct().toList();
    }

    /// That driver has a freshness of five seconds by default, and takes one at any level.
    private void asRqlitesDriver(String scheme) throws SQLException {
        var tls = String.valueOf(scheme.equals("https"));
        if (!given.getOrDefault(Setting.TLS, tls).equals(tls)) throw invalid("tls contradicts the URL's " + scheme);
        if (scheme.equals("https")) given.put(Setting.TLS, tls);
        if (readsLocally()) {
            given.putIfAbsent(Setting.FRESHNESS, "5s");
        } else {
            given.remove(Setting.FRESHNESS);
            given.remove(Setting.FRESHNESS_STRICT);
        }
    }

    private void checkTogether() throws SQLException {
        for (var file : List.of(Setting.CACERT, Setting.CLIENT_CERT, Setting.TRUST_STORE, Setting.KEY_STORE)) {
            if (has(file) && !isOn(Setting.TLS)) throw invalid(file.key() + " needs tls=true");
        }
        needs(Setting.PASSWORD, Setting.USER);
        needs(Setting.CLIENT_CERT, Setting.CLIENT_KEY);
        needs(Setting.CLIENT_KEY, Setting.CLIENT_CERT);
        needs(Setting.KEY_STORE_PASSWORD, Setting.KEY_STORE);
        needs(Setting.TRUST_STORE_PASSWORD, Setting.TRUST_STORE);
        if (has(Setting.CACERT) && has(Setting.TRUST_STORE)) throw invalid("give cacert or trustStore, not both");
        if (has(Setting.CLIENT_CERT) && has(Setting.KEY_STORE)) throw invalid("give clientCert or keyStore, not both");
        if (text(Setting.USER).contains(":")) throw invalid("the name of a user cannot contain a colon");
        if (duration(Setting.CONNECT_TIMEOUT).isZero()) throw invalid("connectTimeout must be more than 0");
        var fresh = !duration(Setting.FRESHNESS).isZero();
        if (fresh && !readsLocally()) throw invalid("freshness needs level=none or level=auto");
        if (isOn(Setting.FRESHNESS_STRICT) && !fresh) throw invalid("freshnessStrict needs freshness");
    }

    private void needs(Setting one, Setting other) throws SQLException {
        if (has(one) && !has(other)) throw invalid(one.key() + " needs " + other.key());
    }

    static SQLException invalid(String message) {
        return new SQLNonTransientConnectionException(message, "08001");
    }

    /// The nodes in the order of the URL; at least one.
    public List<Address> nodes() {
        return nodes;
    }

    /// Whether a value was given for the setting.
    public boolean has(Setting setting) {
        return given.containsKey(setting);
    }

    /// The value that was given, or else the default.
    public String text(Setting setting) {
        return given.getOrDefault(setting, setting.byDefault());
    }

    /// The value of a setting that is true or false.
    public boolean isOn(Setting setting) {
        return text(setting).equals("true");
    }

    /// The value of a setting that is a duration.
    public Duration duration(Setting setting) {
        return Setting.duration(text(setting));
    }

    /// Whether a read at this level can be answered without the leader.
    public boolean readsLocally() {
        return text(Setting.LEVEL).equals("none") || text(Setting.LEVEL).equals("auto");
    }

    /// A URL with the same settings but for the user and the passwords. jOOQ knows its dialect by the `:sqlite:`.
    public String url() {
        var options = given.entrySet().stream()
                .filter(option -> !option.getKey().isSecret() && option.getKey() != Setting.USER)
                .map(option -> option.getKey().key() + "=" + encoded(option.getValue()))
                .collect(Collectors.joining("&"));
        var addresses = nodes.stream().map(Address::toString).collect(Collectors.joining(","));
        return PREFIX + "sqlite://" + addresses + (options.isEmpty() ? "" : "?" + options);
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    @Override
    public String toString() {
        return url();
    }
}
