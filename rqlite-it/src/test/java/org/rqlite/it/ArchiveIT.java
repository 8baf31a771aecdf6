// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.Prerequisites;

/// The archives on a machine that has nothing else of the project, and is not the one that built them.
class ArchiveIT {
    private static final Pattern RELATIVE_PATH = Pattern.compile("`([\\w-]+/[^` ]*)");
    private static final Duration READY_MAX = Duration.ofMinutes(5);

    @TempDir
    Path scratch;

    static Stream<Distribution> distributions() throws IOException {
        return Stream.of(Distribution.image(), Distribution.server());
    }

    static List<Path> archives() throws IOException {
        try (var built = Files.list(Distribution.image().home().resolveSibling(""))) {
            return built.filter(file -> file.toString().endsWith(".tar.gz")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("distributions")
    void everyFileThatTheReadmeNamesIsThere(Distribution distribution) throws IOException {
        var readme = Files.readString(distribution.home().resolve("README.md"));

        assertThat(RELATIVE_PATH.matcher(readme).results().map(path -> path.group(1)))
                .contains("docs/reference/http.md")
                .allSatisfy(
                        path -> assertThat(distribution.home().resolve(path)).exists());
    }

    @Test
    void theImageHasNoAuthoritiesOfItsBuilder() {
        assertThat(Distribution.image().home().resolve("lib/security/cacerts")).doesNotExist();
    }

    /// The commands are the README's, the ports are free ones.
    @Tag("full")
    @ParameterizedTest
    @MethodSource("archives")
    void theCommandsOfTheReadmeWork(Path archive) throws Exception {
        assertThat(Distribution.run(scratch, Path.of("/bin/tar"), "-xf", archive.toString(), "--strip-components=1")
                        .status())
                .isZero();
        assertThat(scratch.resolve("README.md"))
                .content()
                .contains("`bin/rqlited data`", "`examples/three-nodes`", "`bin/rqlited -help`");
        var launcher = scratch.resolve("bin/rqlited");
        var addresses =
                Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(8).toList();
        for (var node = 1; node <= 3; node++) {
            var file = scratch.resolve("examples/" + node + ".env");
            Files.writeString(
                    file,
                    Pattern.compile("localhost:400(\\d)")
                            .matcher(Files.readString(file))
                            .replaceAll(port -> addresses.get(Integer.parseInt(port.group(1)))));
        }

        assertThat(Distribution.run(scratch, launcher, "-help").status()).isZero();
        serves(
                Distribution.command(
                        scratch, launcher, "-http-addr", addresses.get(0), "-raft-addr", addresses.get(7), "data"),
                addresses.get(0));
        serves(
                Distribution.command(scratch, scratch.resolve("examples/three-nodes")),
                addresses.get(1),
                addresses.get(3),
                addresses.get(5));
    }

    /// QEMU runs one program, so the launcher of a copy finds a script in the place of Java.
    @Tag("full")
    @Test
    void theImageRunsWithItsCacheOnAProcessorWithoutAvx() throws Exception {
        Assumptions.assumeTrue(System.getProperty("os.arch").equals("amd64"), "the image is not for x86-64");
        var qemu = Prerequisites.program("qemu-x86_64");
        var image = Distribution.image().copyTo(scratch.resolve("image"));
        var java = image.home().resolve("bin/java");
        var real = Files.move(java, java.resolveSibling("real"));
        Files.writeString(java, "#!/bin/sh\nexec '%s' -cpu kvm64 '%s' \"$@\"\n".formatted(qemu, real));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        var http = "127.0.0.1:" + Ports.free();
        var command = Distribution.command(
                scratch, image.launcher(), "-http-addr", http, "-raft-addr", "127.0.0.1:" + Ports.free(), "data");
        // AOTMode ends the JVM unless the cache is used; the rest saves the emulator's time
        command.environment().put("RQLITED_JAVA_OPTS", "-XX:AOTMode=on -XX:TieredStopAtLevel=1");

        serves(command, http);
    }

    private void serves(ProcessBuilder command, String... addresses) throws Exception {
        var clients = Stream.of(addresses).map(SqlClient::of).toList();
        var process = command.start();
        var all = new ArrayList<>(List.of(process.toHandle()));
        try {
            Eventually.await(
                    READY_MAX,
                    command.command()::toString,
                    () -> !process.isAlive() || clients.stream().allMatch(SqlClient::ready));
            all.addAll(process.descendants().toList());
            assertThat(process.isAlive())
                    .as(Files.readString(scratch.resolve("out")) + Files.readString(scratch.resolve("err")))
                    .isTrue();
            clients.getFirst().execute("CREATE TABLE t AS SELECT 42");
            assertThat(clients.getLast().query("SELECT * FROM t")).containsExactly(List.of("42"));
            process.destroy();
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(all).noneMatch(ProcessHandle::isAlive);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
