// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The descriptors of our modules: the arrows of `docs/ARCHITECTURE.md` and no other.
class ModulesTest {
    private static final ModuleFinder MODULES = ModuleFinder.of(Arrays.stream(
                    System.getProperty("java.class.path").split(Pattern.quote(System.getProperty("path.separator"))))
            .map(Path::of)
            .filter(ModulesTest::isOurs)
            .toArray(Path[]::new));

    @Test
    void allOfThemAreSeen() {
        assertThat(MODULES.findAll())
                .extracting(module -> module.descriptor().name())
                .containsExactlyInAnyOrder(
                        "org.rqlite.api",
                        "org.rqlite.disco.config",
                        "org.rqlite.disco.consul",
                        "org.rqlite.disco.dns",
                        "org.rqlite.disco.dnssrv",
                        "org.rqlite.disco.etcd",
                        "org.rqlite.backup",
                        "org.rqlite.embedded",
                        "org.rqlite.engine",
                        "org.rqlite.formation",
                        "org.rqlite.http",
                        "org.rqlite.jdbc",
                        "org.rqlite.security",
                        "org.rqlite.server",
                        "org.rqlite.shell",
                        "org.rqlite.store",
                        "org.rqlite.console",
                        "org.rqlite.storage.file",
                        "org.rqlite.storage.gcs",
                        "org.rqlite.storage.s3",
                        "org.rqlite.otlp",
                        "org.rqlite.thirdparty.otlp",
                        "org.rqlite.thirdparty.aws",
                        "org.rqlite.thirdparty.bcrypt",
                        "org.rqlite.thirdparty.jetcd",
                        "org.rqlite.thirdparty.ratis");
    }

    @ParameterizedTest
    @CsvSource({
        "org.rqlite.api, ''",
        "org.rqlite.jdbc, java.sql",
        "org.rqlite.shell, org.rqlite.api org.rqlite.security org.jline. info.picocli de.siegmar.fastcsv tools.jackson.core jdk.unsupported",
        "org.rqlite.embedded, java.sql java.management org.rqlite.api org.rqlite.formation org.rqlite.jdbc org.rqlite.security org.rqlite.server org.rqlite.store",
        "org.rqlite.engine, org.rqlite.api org.xerial.sqlitejdbc java.sql jdk.management",
        "org.rqlite.security, org.rqlite.api org.rqlite.thirdparty.bcrypt tools.jackson.core java.naming",
        "org.rqlite.store, org.rqlite.api org.rqlite.security org.rqlite.engine org.rqlite.thirdparty.ratis",
        "org.rqlite.http, org.rqlite.api org.rqlite.security io.helidon tools.jackson.core java.logging jdk.management jdk.jfr",
        "org.rqlite.formation, org.rqlite.api org.rqlite.disco.config org.rqlite.security",
        "org.rqlite.backup, org.rqlite.api org.rqlite.disco.config org.rqlite.store",
        "org.rqlite.server, org.rqlite.api org.rqlite.backup org.rqlite.disco.config org.rqlite.formation org.rqlite.security org.rqlite.store org.rqlite.http org.slf4j java. jdk.",
        "org.rqlite.disco.config, org.rqlite.api tools.jackson.core",
        "org.rqlite.disco.consul, org.rqlite.api org.rqlite.disco.config io.vertx. com.fasterxml.jackson.core",
        "org.rqlite.disco.dns, org.rqlite.api org.rqlite.disco.config",
        "org.rqlite.disco.dnssrv, org.rqlite.api org.rqlite.disco.config org.dnsjava",
        "org.rqlite.disco.etcd, org.rqlite.api org.rqlite.disco.config org.rqlite.thirdparty.jetcd",
        "org.rqlite.console, org.rqlite.api",
        "org.rqlite.storage.file, org.rqlite.api",
        "org.rqlite.storage.gcs, org.rqlite.api org.rqlite.disco.config",
        "org.rqlite.storage.s3, org.rqlite.api org.rqlite.thirdparty.aws",
        "org.rqlite.thirdparty.aws, org.slf4j java.xml",
        "org.rqlite.otlp, org.rqlite.api org.rqlite.thirdparty.otlp io.netty.",
        "org.rqlite.thirdparty.otlp, org.rqlite.thirdparty.jetcd",
        "org.rqlite.thirdparty.jetcd, org.slf4j java. jdk. io.netty. io.vertx.core com.google.common dev.failsafe.core",
        "org.rqlite.thirdparty.ratis, org.slf4j java. jdk."
    })
    void requiresOnlyWhatIsBelowIt(String module, String allowed) {
        assertThat(ModuleRules.foreign(descriptor(module), allowed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "org.rqlite.api, org.rqlite.api org.rqlite.api.disco org.rqlite.api.metrics org.rqlite.api.net org.rqlite.api.storage org.rqlite.api.text",
        "org.rqlite.disco.config, org.rqlite.disco.config",
        "org.rqlite.disco.consul, ''",
        "org.rqlite.disco.dns, ''",
        "org.rqlite.disco.dnssrv, ''",
        "org.rqlite.disco.etcd, ''",
        "org.rqlite.console, ''",
        "org.rqlite.storage.file, ''",
        "org.rqlite.storage.gcs, ''",
        "org.rqlite.storage.s3, ''",
        "org.rqlite.otlp, ''",
        "org.rqlite.engine, org.rqlite.engine.log org.rqlite.engine.sql org.rqlite.engine.sqlite",
        "org.rqlite.store, org.rqlite.store org.rqlite.store.inspect org.rqlite.store.recovery org.rqlite.store.wiring",
        "org.rqlite.formation, org.rqlite.formation org.rqlite.formation.discovery org.rqlite.formation.join org.rqlite.formation.registry",
        "org.rqlite.backup, org.rqlite.backup",
        "org.rqlite.http, org.rqlite.http org.rqlite.http.change",
        "org.rqlite.jdbc, org.rqlite.jdbc org.rqlite.jdbc.change",
        "org.rqlite.embedded, org.rqlite.embedded",
        "org.rqlite.security, org.rqlite.security",
        "org.rqlite.shell, ''",
        "org.rqlite.server, ''"
    })
    void exportsItsContractAndNothingElse(String module, String packages) {
        assertThat(ModuleRules.exported(descriptor(module))).isEqualTo(packages);
        assertThat(ModuleRules.isClosed(descriptor(module))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.rqlite.api",
                "org.rqlite.disco.config",
                "org.rqlite.disco.consul",
                "org.rqlite.disco.dns",
                "org.rqlite.disco.dnssrv",
                "org.rqlite.disco.etcd",
                "org.rqlite.backup",
                "org.rqlite.embedded",
                "org.rqlite.engine",
                "org.rqlite.formation",
                "org.rqlite.store",
                "org.rqlite.http",
                "org.rqlite.jdbc",
                "org.rqlite.security",
                "org.rqlite.server",
                "org.rqlite.shell",
                "org.rqlite.console",
                "org.rqlite.storage.file",
                "org.rqlite.storage.gcs",
                "org.rqlite.storage.s3",
                "org.rqlite.otlp",
                "org.rqlite.thirdparty.otlp",
                "org.rqlite.thirdparty.aws",
                "org.rqlite.thirdparty.bcrypt",
                "org.rqlite.thirdparty.jetcd",
                "org.rqlite.thirdparty.ratis"
            })
    void providesOnTheClassPathWhatItProvidesAsAModule(String module) {
        assertThat(servicesOnTheClassPath(module)).isEqualTo(ModuleRules.provided(descriptor(module))); // (A19)
    }

    private static Map<String, Set<String>> servicesOnTheClassPath(String module) {
        try (var reader = reference(module).open()) {
            return ModuleRules.servicesOnTheClassPath(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isOurs(Path entry) {
        var path = entry.toString().replace('\\', '/');
        var jar = entry.getFileName().toString();
        if (path.contains("/rqlite-it/") || path.contains("testkit")) return false; // tests
        if (path.contains("rqlite-testcontainers")) return false; // has no descriptor
        return (jar.startsWith("rqlite-") && jar.endsWith(".jar")) || path.endsWith("/target/classes");
    }

    private static ModuleDescriptor descriptor(String module) {
        return reference(module).descriptor();
    }

    private static ModuleReference reference(String module) {
        return MODULES.find(module).orElseThrow();
    }
}
