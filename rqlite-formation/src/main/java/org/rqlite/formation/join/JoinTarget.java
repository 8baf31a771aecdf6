// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.disco.HostPort;
import org.rqlite.security.Credentials;

/// One entry of `-join` (A10).
public sealed interface JoinTarget {
    /// The HTTP API of a node, as rqlite 7 has it: it is asked for the node's node-to-node address.
    ///
    /// @param tls whether it is `https`
    /// @param userInfo `name:password` of the URL; empty if it has none
    /// @param address of the API
    record Url(boolean tls, String userInfo, HostPort address) implements JoinTarget {
        @Override
        public String text() {
            return scheme() + "://" + address.text();
        }

        @Override
        public String toString() {
            return text(); // without the password
        }

        /// Where the API may be asked, in the order in which to try. The JDK's client tries only one address of a
        /// name, and no link-local address without a zone.
        ///
        /// @return the beginnings of URLs, with the name itself first; with TLS only that, since a
        ///     certificate names the host and not its addresses
        public List<String> urls() {
            try {
                if (tls) return List.of(text());
                var sockets = address.sockets();
                var urls = new ArrayList<>(sockets.stream().map(Url::of).toList());
                var linkLocal = sockets.getFirst().getAddress().isLinkLocalAddress()
                        && address.host().contains(":");
                if (!linkLocal) urls.set(0, text());
                return urls;
            } catch (UnknownHostException _) { // the request will report it
                return List.of(text());
            }
        }

        private static String of(InetSocketAddress socket) {
            var host = HostPort.of(socket.getAddress(), socket.getPort()).host().replaceFirst("%.*", "");
            // by its number: names of interfaces may have letters that a URL must not
            if (socket.getAddress() instanceof Inet6Address six && six.getScopeId() != 0)
                host += "%" + six.getScopeId();
            return "http://" + new HostPort(host, socket.getPort()).text();
        }

        @Override
        public Optional<Credentials> credentials() {
            var parts = userInfo.split(":", 2);
            return Optional.of(new Credentials(decoded(parts[0]), parts.length > 1 ? decoded(parts[1]) : ""))
                    .filter(user -> !user.isAnonymous());
        }

        private static String decoded(String part) {
            try {
                return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException _) { // a percent sign that stands for itself
                return part;
            }
        }

        private String scheme() {
            return tls ? "https" : "http";
        }
    }

    /// An address of either kind: node-to-node, as rqlite 8 to 10 have it, or else of an HTTP API.
    ///
    /// @param address of whichever it is
    record Bare(HostPort address) implements JoinTarget {
        @Override
        public String text() {
            return address.text();
        }
    }

    /// Where to connect to.
    ///
    /// @return host and port
    HostPort address();

    /// As one would write it, without a password.
    ///
    /// @return one word
    String text();

    /// The user that it names.
    default Optional<Credentials> credentials() {
        return Optional.empty();
    }

    /// Reads an entry.
    ///
    /// @param entry `host:port`, or `http://` or `https://` and host, perhaps a port, perhaps a user before it
    /// @return empty if it has none of these forms
    static Optional<JoinTarget> parse(String entry) {
        var tls = entry.regionMatches(true, 0, "https://", 0, 8);
        if (!tls && !entry.regionMatches(true, 0, "http://", 0, 7)) {
            return HostPort.parse(entry.strip()).map(Bare::new);
        }
        var rest = entry.substring(tls ? 8 : 7);
        if (rest.endsWith("/")) rest = rest.substring(0, rest.length() - 1);
        var at = rest.lastIndexOf('@');
        var user = at < 0 ? "" : rest.substring(0, at);
        var authority = rest.substring(at + 1).replaceFirst("%25(?=[^]]+])", "%"); // a zone, as URLs have it (RFC 6874)
        if (authority.isEmpty() || authority.matches(".*[/?#\\s].*")) return Optional.empty();
        return HostPort.parse(authority)
                .or(() -> HostPort.parse(authority + (tls ? ":443" : ":80")))
                .map(address -> new Url(tls, user, address));
    }
}
