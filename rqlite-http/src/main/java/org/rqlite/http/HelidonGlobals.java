// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http;

import io.helidon.common.SerializationConfig;
import io.helidon.service.registry.GlobalServiceRegistry;
import io.helidon.service.registry.ServiceRegistry;
import io.helidon.service.registry.ServiceRegistryConfig;
import io.helidon.service.registry.ServiceRegistryManager;
import java.lang.System.Logger.Level;

/// What Helidon keeps for the whole JVM. One of these is chosen before a server is built.
final class HelidonGlobals {
    private static final System.Logger LOG = System.getLogger(HelidonGlobals.class.getName());

    private HelidonGlobals() {}

    /// For a process of the node's own. The server names all its parts: looking for others, and reading what Helidon's
    /// say of themselves, costs a tenth of a second of each start.
    static void own() {
        System.setProperty("io.helidon.metadata.mode", "none");
        if (!GlobalServiceRegistry.configured()) GlobalServiceRegistry.registry(noServices());
    }

    /// For an application's process. Helidon would forbid all deserialization in it, or refuse to start if the
    /// application has a filter that allows some.
    static void leaveAlone() {
        try {
            SerializationConfig.builder()
                    .onNoConfig(SerializationConfig.Action.IGNORE)
                    .onWrongConfig(SerializationConfig.Action.IGNORE)
                    .ignoreFiles(true)
                    .build()
                    .configure();
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "the application has configured Helidon itself", e);
        }
    }

    /// A registry that looks for nothing.
    static ServiceRegistry noServices() {
        var nothing = ServiceRegistryConfig.builder()
                .discoverServices(false)
                .discoverServicesFromServiceLoader(false)
                .build();
        return ServiceRegistryManager.create(nothing).registry();
    }
}
