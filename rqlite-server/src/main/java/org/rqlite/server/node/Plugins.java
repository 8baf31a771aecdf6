// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.UncheckedIOException;
import java.lang.module.FindException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolutionException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.api.metrics.ExporterProvider;
import org.rqlite.api.storage.StorageProvider;

/// Discovery modes, kinds of storage and exporters: those linked in and those of jars dropped into the plugin folder.
///
/// The jars get a layer of their own above the boot layer: a module path at run time would make the AOT cache
/// unusable.
///
/// @param discovery the providers by mode
/// @param directory holds modular jars and need not exist; empty in an application, whose own jars are searched
public record Plugins(SortedMap<String, DiscoveryProvider> discovery, Optional<Path> directory) {
    /// Finds every discovery mode.
    ///
    /// @throws StartException if a jar cannot be used
    public static Plugins load(Path directory) {
        return load(Optional.of(directory));
    }

    /// Finds the discovery modes on the class path or the module path that has this class.
    ///
    /// @throws StartException if a jar cannot be used
    public static Plugins ofApplication() {
        return load(Optional.empty());
    }

    private static Plugins load(Optional<Path> directory) {
        return new Plugins(
                load(directory, DiscoveryProvider.class, DiscoveryProvider::mode, "discovery mode"), directory);
    }

    /// Finds every kind of storage, which few nodes need.
    ///
    /// @return by type
    /// @throws StartException if a jar cannot be used
    public SortedMap<String, StorageProvider> storage() {
        return load(directory, StorageProvider.class, StorageProvider::type, "storage type");
    }

    /// Finds every exporter of metrics, by protocol.
    SortedMap<String, ExporterProvider> exporters() {
        return load(directory, ExporterProvider.class, ExporterProvider::protocol, "metrics protocol");
    }

    private static <T> SortedMap<String, T> load(
            Optional<Path> folder, Class<T> service, Function<T, String> name, String what) {
        var from = folder.map(Path::toString).orElse("the application's jars");
        try {
            var providers = new TreeMap<String, T>();
            var found = folder.isPresent()
                    ? ServiceLoader.load(layer(folder.get()), service)
                    : ServiceLoader.load(service, Plugins.class.getClassLoader());
            for (var provider : found) {
                var other = providers.put(name.apply(provider), provider);
                if (other == null || other.getClass() == provider.getClass()) continue;
                throw new StartException(what + " " + name.apply(provider) + " has two providers: "
                        + other.getClass().getName() + " and "
                        + provider.getClass().getName());
            }
            return providers;
        } catch (FindException | ResolutionException | LayerInstantiationException | ServiceConfigurationError e) {
            throw new StartException("failed to load plugins from " + from, e);
        } catch (UncheckedIOException e) {
            throw new StartException("failed to read plugins from " + from, e);
        }
    }

    private static ModuleLayer layer(Path folder) {
        var boot = ModuleLayer.boot();
        if (!Files.isDirectory(folder)) return boot;
        var finder = ModuleFinder.of(folder);
        Set<String> roots = finder.findAll().stream()
                .map(ModuleReference::descriptor)
                .map(descriptor -> descriptor.name())
                .filter(name -> boot.findModule(name).isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        var configuration = boot.configuration().resolve(ModuleFinder.of(), finder, roots);
        return boot.defineModulesWithOneLoader(configuration, Plugins.class.getClassLoader());
    }
}
