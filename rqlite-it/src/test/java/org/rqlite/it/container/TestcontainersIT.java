// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `rqlite-testcontainers` with the real image. Mapped ports are in the engine's own network namespace, so each case
/// runs in a JVM that is started there.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TestcontainersIT {
    private static final Path PACKAGING = Path.of(System.getProperty("basedir", ""), "../packaging")
            .toAbsolutePath()
            .normalize();

    private ContainerEngine engine;
    private Path home;

    @BeforeAll
    void build(@TempDir Path folder) throws IOException {
        home = folder;
        engine = ContainerEngine.startApart(folder);
        var dockerfile = PACKAGING.resolve("docker/Dockerfile");
        BaseImage.into(engine, dockerfile);
        engine.build(
                "--build-arg=BASE=" + BaseImage.NAME, "--tag=rqlited", "--file=" + dockerfile, PACKAGING.toString());
    }

    @AfterAll
    void stop() {
        if (engine != null) engine.close();
    }

    @ParameterizedTest
    @EnumSource
    void passesAndLeavesNothingBehind(TestcontainersCase test) {
        var ended = engine.beside(
                "env",
                "DOCKER_HOST=" + ContainerEngine.host(home),
                "TESTCONTAINERS_RYUK_DISABLED=true", // its image is in a registry
                "TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "--class-path=" + System.getProperty("java.class.path"),
                TestcontainersCase.class.getName(),
                test.name());

        assertThat(ended.status()).as(ended.said()).isZero();
        assertThat(engine.run("ps", "--all", "--quiet")).isEmpty();
        assertThat(engine.run("network", "ls", "--quiet", "--filter=type=custom"))
                .isEmpty();
    }
}
