// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.disco.HostPort;
import org.rqlite.disco.config.DiscoveryConfig;

/// Reads `address` and `scheme`, and `CONSUL_HTTP_ADDR` and `CONSUL_HTTP_SSL` where they are not given, with the
/// meaning that Consul's own client gives them.
///
/// @param json the whole config
/// @param environment of Consul's own tools
/// @param warnings for what is taken and surprises
record PlaceReader(DiscoveryConfig json, ConsulEnvironment environment, List<String> warnings) {
    private static final String VARIABLE = "CONSUL_HTTP_ADDR";
    private static final Place DEFAULT = Place.at(new HostPort("127.0.0.1", 8500), "");
    private static final Pattern ADDRESS = Pattern.compile("(?:([a-z]+)://)?([^/?#]*)(/[^?#]*)?");

    /// What was read.
    ///
    /// @param place where Consul is
    /// @param encrypted whether it is asked by TLS
    record Reading(Place place, boolean encrypted) {}

    Reading read() {
        var own = json.text("address");
        if (own.filter(text -> text.toLowerCase(Locale.ROOT).matches("https?://.*"))
                .isPresent()) {
            json.fault(
                    "address should not contain HTTP or HTTPS: write host:port, and \"scheme\": \"https\" if need be");
        }
        var scheme = scheme();
        var name = own.isPresent() ? "address" : VARIABLE;
        return own.or(() -> environment.text(VARIABLE))
                .map(text -> read(name, text, scheme))
                .orElseGet(() -> new Reading(DEFAULT, scheme.equals("https")));
    }

    private String scheme() {
        var scheme = json.text("scheme")
                .map(text -> text.toLowerCase(Locale.ROOT))
                .orElse(environment.isEncrypted() ? "https" : "http");
        if (!List.of("http", "https").contains(scheme)) json.fault("scheme must be http or https");
        return scheme;
    }

    private Reading read(String name, String text, String scheme) {
        var parts = ADDRESS.matcher(text);
        if (parts.matches()) {
            var protocol = Optional.ofNullable(parts.group(1)).orElse("");
            var path = Optional.ofNullable(parts.group(3)).orElse("");
            // http:// turns nothing back into clear text that is to be encrypted
            var encrypted = protocol.equals("https") || scheme.equals("https");
            var place = switch (protocol) {
                case "", "http", "https" -> tcp(name, parts.group(2), path, encrypted);
                case "unix" ->
                    Optional.of(parts.group(2) + path)
                            .filter(file -> !file.isEmpty())
                            .map(Place::at);
                default -> Optional.<Place>empty();
            };
            if (place.isPresent()) return new Reading(place.get(), encrypted);
        }
        json.fault(name + " must be host:port, such as 127.0.0.1:8500, or unix:///path/of/a/socket");
        return new Reading(DEFAULT, false);
    }

    private Optional<Place> tcp(String name, String server, String path, boolean encrypted) {
        var prefix = path.replaceAll("/+$", "");
        var whole = HostPort.parse(server);
        if (whole.isPresent()) return whole.map(at -> Place.at(at, prefix));
        var port = encrypted ? 443 : 80;
        return HostPort.parse(server + ":" + port).map(at -> {
            warnings.add(name + " names no port: " + port
                    + " is used, as in Consul's own client, but Consul listens on 8500 by default");
            return Place.at(at, prefix);
        });
    }
}
