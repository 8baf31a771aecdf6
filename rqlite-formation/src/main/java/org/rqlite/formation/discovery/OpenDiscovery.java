// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.discovery;

import java.util.Map;
import org.rqlite.api.disco.Discovery;
import org.rqlite.api.disco.DiscoveryConfigException;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.api.disco.DiscoverySettings;
import org.rqlite.api.text.Variables;

/// What `-disco-mode` stands for in this process.
///
/// @param mode the flag
/// @param key `-disco-key`
/// @param client closed with this
public record OpenDiscovery(String mode, String key, Discovery client) implements AutoCloseable {
    /// The flags of discovery.
    ///
    /// @param mode `-disco-mode`
    /// @param config `-disco-config` as it was given: a text or a path
    /// @param key `-disco-key`
    /// @param nodePort the port of this node's `-raft-addr`
    public record Flags(String mode, String config, String key, int nodePort) {
        /// Hides the config, which may hold passwords.
        @Override
        public String toString() {
            return mode;
        }
    }

    /// Opens a mode, without using the network.
    ///
    /// @param providers by mode
    /// @throws DiscoveryFlagException if it can never work
    public static OpenDiscovery open(Flags flags, Map<String, DiscoveryProvider> providers) {
        var mode = flags.mode();
        var provider = providers.get(mode);
        if (provider == null) {
            throw new DiscoveryFlagException(
                    ("discovery mode %s is not part of this distribution: put the jar of its provider%s"
                                    + " into the plugins directory; the available modes are %s")
                            .formatted(
                                    mode,
                                    jar(mode),
                                    providers.isEmpty() ? "none" : String.join(", ", providers.keySet())));
        }
        var key = flags.key();
        try {
            var text = ConfigText.load(flags.config(), Variables.ENVIRONMENT);
            return new OpenDiscovery(mode, key, provider.open(new DiscoverySettings(text, key, flags.nodePort())));
        } catch (DiscoveryConfigException | IllegalArgumentException e) {
            throw new DiscoveryFlagException(words(mode) + e.getMessage());
        }
    }

    private static String jar(String mode) {
        return switch (mode) {
            case "dns" -> " (rqlite-disco-dns)";
            case "dns-srv" -> " (rqlite-disco-dnssrv)";
            case "consul-kv" -> " (rqlite-disco-consul)";
            case "etcd-kv" -> " (rqlite-disco-etcd)";
            default -> "";
        };
    }

    // rqlite's
    private static String words(String mode) {
        return switch (mode) {
            case "dns", "dns-srv" -> "error reading DNS configuration: ";
            case "consul-kv" -> "failed to start discovery service: create Consul config: ";
            case "etcd-kv" -> "failed to start discovery service: create etcd config: ";
            default -> "failed to start discovery service: create " + mode + " config: ";
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
