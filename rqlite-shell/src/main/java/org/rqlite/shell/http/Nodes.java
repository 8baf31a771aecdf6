// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.rqlite.shell.value.Value;

/// The addresses that the shell may use, and the one that it uses now. Only [#learn] is for other threads.
public final class Nodes {
    private final String scheme;
    private final String prefix;
    private final List<String> given;
    private volatile List<String> all;
    private volatile String current;

    /// @param given each as `host:port`
    /// @param prefix begins and ends with a slash
    public Nodes(String scheme, List<String> given, String prefix) {
        this.scheme = scheme;
        this.prefix = prefix;
        this.given = given.stream().distinct().toList();
        this.all = this.given;
        this.current = given.getFirst();
    }

    public String current() {
        return current;
    }

    public String url() {
        return scheme + "://" + current;
    }

    String base() {
        return url() + prefix;
    }

    int count() {
        return all.size();
    }

    void advance() {
        var known = all;
        current = known.get((known.indexOf(current) + 1) % known.size());
    }

    /// Adds the members of an answer of `/nodes`, if the current address is itself that of a member. Behind a tunnel
    /// or a proxy, the addresses that a cluster advertises may be those of another cluster (H2).
    public void learn(Value members) {
        var addresses = members.members().values().stream()
                .map(member -> member.member("api_addr").text())
                .filter(url -> url.matches(scheme + "://[\\w.:\\[\\]-]+:\\d+"))
                .map(url -> url.substring(scheme.length() + 3))
                .toList();
        if (!prefix.equals("/") || addresses.stream().noneMatch(address -> isSame(current, address))) return;
        var others = addresses.stream().filter(address -> given.stream().noneMatch(own -> isSame(own, address)));
        all = Stream.concat(given.stream(), others).toList();
    }

    private static boolean isSame(String used, String advertised) {
        if (!advertised.endsWith(used.substring(used.lastIndexOf(':')))) return false;
        try {
            var ours = resolve(used);
            for (var theirs : resolve(advertised)) {
                if (ours.contains(theirs)) return true;
                if (ours.getFirst().isLoopbackAddress() && NetworkInterface.getByInetAddress(theirs) != null)
                    return true;
            }
            return false;
        } catch (IOException _) {
            return used.equals(advertised);
        }
    }

    private static List<InetAddress> resolve(String address) throws UnknownHostException {
        return List.of(InetAddress.getAllByName(address.substring(0, address.lastIndexOf(':'))));
    }
}
