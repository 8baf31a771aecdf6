// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.backup.Minio;
import org.rqlite.testkit.Ports;

/// The way from nothing to a tested restore in `docs/operating/backup.md`, typed into one shell as written.
@Tag("full")
class BackupGuideIT {
    @TempDir
    Path home;

    @Test
    void withADirectory() throws IOException {
        type("1. Say where backups go", Map.of());
    }

    @Test
    void withABucket() throws IOException {
        try (var minio = Minio.start(home)) {
            type("Or into a bucket", minio.environment());
        }
    }

    private void type(String settings, Map<String, String> environment) throws IOException {
        var script = Guide.blocks("operating/backup.md").stream()
                .filter(block ->
                        block.heading().equals(settings) || block.heading().matches("[2-9]\\. .*"))
                .map(Guide.Block::text)
                .collect(Collectors.joining("\n"));
        var said = home.resolve("said");
        var builder = new ProcessBuilder("bash", "-ec", "trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n" + script)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        builder.environment().putAll(environment);
        builder.environment().putAll(otherPorts());
        try (var typed = new Typed(builder.start(), said)) {
            assertThat(typed.awaitEnd()).as(typed::text).isZero();
            assertThat(typed.text())
                    .contains(
                            "completed auto upload",
                            "sha256       ok",
                            "quick_check  ok",
                            "2  foo",
                            "node auto-restored successfully",
                            "\"values\":[[\"fiona\"],[\"sinead\"]]");
        }
    }

    /// An environment in which `rqlited` and `curl` take free ports for those of the page.
    private Map<String, String> otherPorts() throws IOException {
        var api = "127.0.0.1:" + Ports.free();
        Files.writeString(home.resolve(".curlrc"), "connect-to = \"localhost:4001:" + api + "\"\n");
        var launcher =
                Files.writeString(home.resolve("rqlited"), """
                #!/bin/sh
                [ "$1" = backup ] || set -- -http-addr %s -raft-addr 127.0.0.1:%s "$@"
                exec '%s' "$@"
                """.formatted(api, Ports.free(), TestNode.launcher()));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return Map.of(
                "CURL_HOME",
                home.toString(),
                "PATH",
                home + ":" + System.getenv("PATH"),
                "RQLITED_JAVA_OPTS",
                String.join(" ", TestNode.javaOptions()));
    }
}
