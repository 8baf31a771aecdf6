// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.rqlite.api.disco.AddressDiscovery;
import org.rqlite.api.disco.Discovery;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.api.disco.DiscoverySettings;
import org.rqlite.api.disco.RegistryDiscovery;

/// Asks the service of every discovery mode once, while the image's AOT cache is made: so this holds the clients of all
/// modes, and not of the one that a node uses (A17). Never in production.
public final class Rehearsal {
    private static final System.Logger LOG = System.getLogger(Rehearsal.class.getName());
    private static final String KEY = "rehearsal";
    private static final int PORT = 4002;

    private Rehearsal() {}

    /// Begins if the system property `rqlite.rehearse` names a file.
    ///
    /// @param providers by mode
    /// @throws UncheckedIOException if the file cannot be read
    public static void beginIfAsked(Map<String, DiscoveryProvider> providers) {
        var file = System.getProperty("rqlite.rehearse", "");
        if (!file.isEmpty()) begin(Path.of(file), providers);
    }

    /// Asks one mode after the other.
    ///
    /// @param file a mode and its `-disco-config` a line, as [Properties] has them
    /// @return ends with the last answer; the process may end before it
    static Thread begin(Path file, Map<String, DiscoveryProvider> providers) {
        var configs = new Properties();
        try (var text = Files.newBufferedReader(file)) {
            configs.load(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Thread.ofPlatform()
                .name("rehearsal")
                .daemon()
                .start(() ->
                        providers.forEach((mode, provider) -> rehearse(mode, provider, configs.getProperty(mode, ""))));
    }

    private static void rehearse(String mode, DiscoveryProvider provider, String config) {
        try (var discovery = provider.open(new DiscoverySettings(config, KEY, PORT))) {
            LOG.log(Level.INFO, "rehearsed mode=" + mode + " answer=" + ask(discovery));
        } catch (DiscoveryException e) {
            LOG.log(Level.INFO, "rehearsed mode=" + mode + " without an answer: " + e.getMessage());
        }
    }

    private static String ask(Discovery discovery) {
        return switch (discovery) {
            case AddressDiscovery addresses -> addresses.addresses().toString();
            case RegistryDiscovery registry ->
                registry.checkAndSet(KEY, Optional.empty(), "{}", RegistryDiscovery.Hold.LEASED)
                        .toString();
        };
    }
}
