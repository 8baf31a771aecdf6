// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.structure;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Programs that were compiled against the published jars of the last release still compile and link.
class PublishedJarsIT {
    private static final Path RELEASED = Path.of("src/test/resources/builds/9b00674");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rqlite-api",
                "rqlite-disco-config",
                "rqlite-disco-consul",
                "rqlite-disco-dns",
                "rqlite-disco-dnssrv",
                "rqlite-disco-etcd"
            })
    void isCompatibleWithTheLastRelease(String module) throws IOException {
        assertThat(incompatible(RELEASED.resolve(module + ".jar"), built(module)))
                .isEmpty();
    }

    @Test
    void aRemovedClassIsFound() throws IOException {
        assertThat(incompatible(built("rqlite-api"), RELEASED.resolve("rqlite-api.jar")))
                .contains("org.rqlite.api.text.Variables");
    }

    private static List<String> incompatible(Path before, Path after) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        var classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(before.toFile(), "0"), new JApiCmpArchive(after.toFile(), "0"));
        assertThat(classes).isNotEmpty();
        return classes.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .map(JApiClass::getFullyQualifiedName)
                .toList();
    }

    private static Path built(String module) throws IOException {
        try (var jars = Files.newDirectoryStream(Path.of("..", module, "target"), module + "-*{[0-9],SNAPSHOT}.jar")) {
            return jars.iterator().next();
        }
    }
}
