// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` as Go does. Where curl exempts more hosts, these are exempt too.
final class Proxies {
    private static final Pattern PROXY = Pattern.compile(
            "(?i)(?:http://)?(?:(?<user>[^:/]*)(?::(?!//)(?<password>.*))?@)?(?<host>[\\w.-]+|\\[[\\da-f:.]+])"
                    + "(?::(?<port>\\d{1,5}))?/?");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.*]):(\\d+)");
    private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
    private static final int PORT_MAX = 65_535;

    private final Map<String, String> environment;

    Proxies(Map<String, String> environment) {
        this.environment = environment;
    }

    /// The way to a URL; empty if no variable names a proxy for its scheme.
    ///
    /// @throws IOException if the variable cannot be used: the request must not bypass the proxy
    Optional<Proxy> of(URL target) throws IOException {
        var name = target.getProtocol() + "_proxy";
        if (variable(name).isEmpty()) return Optional.empty();
        if (isExempt(target)) return Optional.of(Proxy.NO_PROXY);
        var parts = PROXY.matcher(variable(name));
        var port = !parts.matches() ? 0 : parts.group("port") == null ? 80 : Integer.parseInt(parts.group("port"));
        if (port == 0 || port > PORT_MAX) { // the value may hold a password
            throw new IOException(name.toUpperCase(Locale.ROOT)
                    + " must be like http://user:password@host:port; https:// and SOCKS proxies are not supported");
        }
        return Optional.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group("host"), port)));
    }

    /// The user and the password for the proxy of a URL.
    Optional<PasswordAuthentication> login(URL target) {
        var parts = PROXY.matcher(variable(target.getProtocol() + "_proxy"));
        if (!parts.matches() || parts.group("user") == null) return Optional.empty();
        var password = parts.group("password") == null ? "" : decoded(parts.group("password"));
        return Optional.of(new PasswordAuthentication(decoded(parts.group("user")), password.toCharArray()));
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    private boolean isExempt(URL target) {
        var host = plain(target.getHost());
        var port = String.valueOf(target.getPort() < 0 ? target.getDefaultPort() : target.getPort());
        if (host.equals("localhost")
                || address(host).filter(InetAddress::isLoopbackAddress).isPresent()) return true;
        return Stream.of(variable("no_proxy").split("[,\\s]+", -1)).anyMatch(entry -> {
            var parts = WITH_PORT.matcher(entry);
            return parts.matches() ? parts.group(2).equals(port) && covers(parts.group(1), host) : covers(entry, host);
        });
    }

    private static boolean covers(String entry, String host) {
        if (entry.equals("*")) return true;
        var address = address(host);
        if (address.isEmpty()) {
            var domain = plain(entry).replaceFirst("^\\*?\\.", "");
            return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
        }
        var network = NETWORK.matcher(entry);
        if (!network.matches()) return address(plain(entry)).equals(address);
        var ours = address.get().getAddress();
        var free = ours.length * Byte.SIZE - Integer.parseInt(network.group(2));
        return address(plain(network.group(1)))
                .map(InetAddress::getAddress)
                .filter(base -> base.length == ours.length && free >= 0)
                .filter(base ->
                        new BigInteger(1, base).xor(new BigInteger(1, ours)).bitLength() <= free)
                .isPresent();
    }

    private static String plain(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]|\\.$", "");
    }

    // no name is looked up
    private static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private String variable(String name) {
        var upper = environment.getOrDefault(name.toUpperCase(Locale.ROOT), "").strip();
        return upper.isEmpty() ? environment.getOrDefault(name, "").strip() : upper;
    }
}
