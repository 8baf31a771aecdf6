// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` name, in either case; the JDK does not read them.
final class EnvironmentProxy extends ProxySelector {
    private final Map<String, String> environment;

    EnvironmentProxy(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public List<Proxy> select(URI target) {
        var given = variable(target.getScheme() + "_proxy");
        if (given.isEmpty() || isExempt(String.valueOf(target.getHost()))) return List.of(Proxy.NO_PROXY);
        var proxy = URI.create("http://" + given.replaceFirst("^.*(://|@)", ""));
        var address = InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort());
        return List.of(new Proxy(Proxy.Type.HTTP, address));
    }

    private boolean isExempt(String host) {
        return Stream.of(("localhost,127.0.0.1,[::1]," + variable("no_proxy")).split(",", -1))
                .map(entry -> entry.strip().replaceFirst("^\\*?\\.", ""))
                .anyMatch(entry -> entry.equals("*") || host.equals(entry) || host.endsWith("." + entry));
    }

    private String variable(String name) {
        return environment.getOrDefault(name.toUpperCase(Locale.ROOT), environment.getOrDefault(name, ""));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {} // the request fails with it
}
