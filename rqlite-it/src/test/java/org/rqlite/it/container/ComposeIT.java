// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.guide.SecurityGuide;
import org.rqlite.testkit.Eventually;

/// `packaging/docker/compose.yaml`, brought up by Compose itself.
@Tag("full")
class ComposeIT {
    private static final Path FILE = Path.of(System.getProperty("basedir", ""), "../packaging/docker/compose.yaml")
            .toAbsolutePath()
            .normalize();
    private static final Duration READY_MAX = Duration.ofSeconds(60);

    @Test
    void threeNodesFormAClusterAndComeBack(@TempDir Path folder) throws Exception {
        try (var engine = ContainerEngine.startApart(folder)) {
            engine.run("import", DebianArchive.of("trixie").toString(), "debian:trixie-slim");

            assertThat(engine.compose(FILE, "config")).containsOnlyOnce("build:");
            engine.compose(FILE, "up", "--detach", "--build");

            awaitReady(engine);
            assertThat(curl(engine, "localhost:4003/db/execute", "-d[\"CREATE TABLE foo (a)\"]"))
                    .isEqualTo("{\"results\":[{}]}");
            var containers = engine.run("ps", "--quiet").lines().toArray(String[]::new);
            assertThat(containers).hasSize(3);
            for (var container : containers) {
                var process = engine.run("inspect", "--format={{.State.Pid}}", container);
                assertThat(engine.beside("kill", "-9", process).status()).isZero();
            }

            awaitReady(engine);
            assertThat(curl(engine, "localhost:4005/db/query?q=SELECT%20count(*)%20FROM%20foo"))
                    .contains("\"values\":[[0]]");

            lock(engine, Files.createDirectory(folder.resolve("docker")));
        }
    }

    /// With the folder of the same name it is the same project, and keeps its volumes.
    private static void lock(ContainerEngine engine, Path home) throws IOException {
        SecurityGuide.makeSecrets(home);
        assertThat(engine.beside("chown", "-R", "1000", home.resolve("secrets").toString())
                        .status())
                .isZero();
        var secure = FILE.resolveSibling("compose.secure.yaml").toString();
        engine.compose(FILE, "--file", secure, "--project-directory", home.toString(), "up", "--detach", "--no-build");

        var url = "https://localhost:4005/db/query?q=SELECT%20count(*)%20FROM%20foo";
        var authority = home.resolve("ca.crt").toString();
        var user = "-uapp:" + Files.readString(home.resolve("app-password")).strip();
        Eventually.await(
                READY_MAX,
                () -> lastLines(engine),
                () -> curl(engine, url, "--cacert", authority, user).contains("[[0]]"));
        assertThat(curl(engine, url, "--cacert", authority, "-w%{http_code}")).isEqualTo("401");
        engine.run("exec", engine.run("ps", "--quiet", "--filter", "name=rqlite-3"), "/bin/healthy");
    }

    private static void awaitReady(ContainerEngine engine) {
        Eventually.await(
                READY_MAX,
                () -> lastLines(engine),
                () -> List.of(4001, 4003, 4005).stream()
                        .allMatch(port ->
                                curl(engine, "localhost:" + port + "/readyz").contains("[+]store ok")));
    }

    private static String lastLines(ContainerEngine engine) {
        return engine.run("ps", "--all", "--format={{.Names}}")
                .lines()
                .map(name -> name + "\n" + engine.run("logs", "--tail=12", name))
                .collect(Collectors.joining("\n"));
    }

    private static String curl(ContainerEngine engine, String url, String... options) {
        var words = new ArrayList<>(List.of("curl", "-s", "-HContent-Type: application/json", url));
        words.addAll(List.of(options));
        return engine.beside(words.toArray(String[]::new)).said();
    }
}
