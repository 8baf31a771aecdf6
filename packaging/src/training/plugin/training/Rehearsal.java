// SPDX-License-Identifier: Apache-2.0
package training;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.rqlite.api.disco.AddressDiscovery;
import org.rqlite.api.disco.Discovery;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.api.disco.DiscoverySettings;
import org.rqlite.api.disco.RegistryDiscovery;

/// Asks the service of every discovery mode once, so that the AOT cache holds the clients of all modes (A17). Nobody
/// needs to answer. It is a discovery mode itself only so that the node makes it.
public final class Rehearsal implements DiscoveryProvider {
    private static final String NAME = "rehearsal";

    /// Begins on a thread of its own.
    public Rehearsal() {
        Thread.ofPlatform().name(NAME).daemon().start(Rehearsal::run);
    }

    @Override
    public String mode() {
        return NAME;
    }

    @Override
    public Discovery open(DiscoverySettings settings) {
        throw new UnsupportedOperationException("a rehearsal finds no nodes");
    }

    private static void run() {
        var nobody = System.getProperty("training.closed-address");
        var configs = Map.of(
                "consul-kv", "{\"address\": \"" + nobody + "\"}",
                "dns", "{\"name\": \"localhost\"}",
                "dns-srv", "{\"name\": \"localhost\", \"service\": \"rqlite-raft\"}",
                "etcd-kv", "{\"endpoints\": [\"" + nobody + "\"]}");
        for (var provider : ServiceLoader.load(ModuleLayer.boot(), DiscoveryProvider.class)) {
            var mode = provider.mode();
            if (!configs.containsKey(mode)) continue;
            try (var discovery = provider.open(new DiscoverySettings(configs.get(mode), NAME, 4002))) {
                System.out.println("rehearsed mode=" + mode + " answer=" + ask(discovery));
            } catch (DiscoveryException e) {
                System.out.println("rehearsed mode=" + mode + " without an answer: " + e.getMessage());
            }
        }
    }

    private static Object ask(Discovery discovery) {
        return switch (discovery) {
            case AddressDiscovery addresses -> addresses.addresses();
            case RegistryDiscovery registry ->
                registry.checkAndSet(NAME, Optional.empty(), "{}", RegistryDiscovery.Hold.LEASED);
        };
    }
}
