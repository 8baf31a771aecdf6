// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.disco.HostPort;
import org.rqlite.disco.config.DiscoveryConfig;

/// The key `endpoints`: `host:port`, or `http(s)://host:port`.
///
/// @param all at least one, once the config has no fault
/// @param encrypted whether one says so by its scheme
record Endpoints(List<HostPort> all, boolean encrypted) {
    private static final int CLIENT_PORT = 2379; // IANA
    private static final Pattern ENDPOINT = Pattern.compile("(?:(https?)://)?([^/?#]+)/?");

    static Endpoints read(DiscoveryConfig json, boolean tlsGiven) {
        var texts = json.texts("endpoints");
        if (!json.isGiven()) return new Endpoints(List.of(new HostPort("localhost", CLIENT_PORT)), false);
        if (texts.isEmpty()) json.fault("endpoints is missing: give at least one, such as [\"localhost:2379\"]");
        var all = new ArrayList<HostPort>();
        var schemes = new ArrayList<String>();
        for (var text : texts) {
            var parts = ENDPOINT.matcher(text.strip());
            var endpoint = parts.matches() ? hostPort(parts.group(2)) : Optional.<HostPort>empty();
            if (endpoint.isEmpty()) {
                json.fault("endpoints has an entry that is not host:port, http://host:port or https://host:port");
                continue;
            }
            schemes.add(Objects.requireNonNullElse(parts.group(1), ""));
            all.add(endpoint.get());
        }
        var encrypted = schemes.contains("https");
        if (schemes.contains("http") && (encrypted || tlsGiven)) {
            // never a clear connection that somebody takes for an encrypted one
            json.fault("endpoints holds http:// although TLS is asked for: write https://, or leave the scheme out");
        }
        if (all.isEmpty()) all.add(new HostPort("localhost", CLIENT_PORT)); // there is a fault already
        return new Endpoints(all, encrypted);
    }

    private static Optional<HostPort> hostPort(String text) {
        return HostPort.parse(text).or(() -> HostPort.parse(text + ":" + CLIENT_PORT));
    }
}
