// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Eventually;

/// The package for Debian, installed on a fresh one by the commands of the README.
@Tag("full")
class DebianGuideIT {
    private static final Path BUILT =
            Path.of(System.getProperty("basedir", ""), "../packaging/target").toAbsolutePath();
    private static final Duration READY_MAX = Duration.ofSeconds(60);
    private static final List<Integer> PORTS = List.of(4001, 4003, 4005);

    @TempDir
    Path home;

    @Test
    void threeNodesSurviveAReboot() throws Exception {
        var install = Guide.blocks("../README.md").getFirst().text();
        assertThat(install).contains("dpkg -i packaging/target/rqlited_*.deb");
        try (var debian = DebianMachine.install(home, "trixie")) {
            debian.boot();
            Files.copy(
                    built(),
                    Files.createDirectories(debian.root().resolve("root/packaging/target"))
                            .resolve("rqlited_1.deb"));

            debian.run("cd; sudo() { \"$@\"; }\n" + install);

            awaitReady(debian);
            write(debian, "CREATE TABLE foo (id INTEGER PRIMARY KEY, name TEXT)");
            write(debian, "INSERT INTO foo(name) VALUES('fiona')");

            debian.off();
            debian.boot();

            awaitReady(debian);
            assertThat(curl(debian, "localhost:4005/db/query?level=linearizable&q=SELECT%20name%20FROM%20foo"))
                    .contains("[[\"fiona\"]]");
            assertThat(debian.run("stat -c '%U %a' /var/lib/rqlited-1")).isEqualTo("rqlited 700\n");

            assertThat(debian.run(". /usr/share/bash-completion/completions/rqlited;"
                            + " COMP_WORDS=(rqlited -boot); COMP_CWORD=1; _rqlited; echo ${COMPREPLY[@]}"))
                    .isEqualTo("-bootstrap-expect -bootstrap-expect-timeout\n");

            upgrade(debian);

            var service = Guide.blocks("operating/container.md").getFirst().text();
            debian.run("systemctl disable --now rqlited@1 rqlited@2 rqlited@3; echo 127.0.0.1 host1 >>/etc/hosts");
            debian.run("cd ~/packaging/target; sudo() { \"$@\"; }; ID=1 HOST=host1\n" + service);
            Eventually.await(
                    READY_MAX,
                    () -> debian.run("journalctl --no-pager -n 100"),
                    () -> curl(debian, "localhost:4001/readyz").contains("waiting for 2 of 3 nodes, known=[1]"));

            var secrets = Files.createDirectory(debian.root().resolve("root/locks"));
            SecurityGuide.makeSecrets(secrets);
            debian.run("cd ~/locks; sudo() { \"$@\"; }\n" + SecurityGuide.block(SecurityGuide.PAGE, "systemd"));
            Eventually.await(
                    READY_MAX,
                    () -> debian.run("journalctl --no-pager -n 100"),
                    () -> curl(
                                    debian,
                                    "--cacert",
                                    secrets.resolve("ca.crt").toString(),
                                    "https://localhost:4001/readyz")
                            .contains("waiting for 2 of 3 nodes, known=[1]"));

            assertThat(debian.run("rqlite --version")).startsWith("Version ");
            debian.run("dpkg --purge rqlited");
            assertThat(debian.run("ls -d /var/lib/rqlited* /usr/bin/rqlite* 2>/dev/null || true"))
                    .as("the data stays, the program does not")
                    .isEqualTo("/var/lib/rqlited\n/var/lib/rqlited-1\n/var/lib/rqlited-2\n/var/lib/rqlited-3\n");
            assertThat(curl(debian, "localhost:4001/readyz")).isEmpty();
        }
    }

    private static void upgrade(DebianMachine debian) {
        var again = "dpkg -i ~/packaging/target/rqlited_1.deb";
        var processes = "systemctl show --property=MainPID --value rqlited@1 rqlited@2 rqlited@3";
        var before = debian.run(processes);
        assertThat(debian.run("dpkg-query -W -f '${Depends}' rqlited")).containsPattern("libc6 \\(>= 2\\.\\d+\\)");

        debian.run("printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d; " + again);
        assertThat(debian.run(processes)).isEqualTo(before);

        debian.run("rm /usr/sbin/policy-rc.d; journalctl --sync; journalctl -n 1 --cursor-file=/run/seen; " + again);
        var events =
                "journalctl --cursor=$(cat /run/seen) | grep -o 'Stopping rqlited@.\\|node HTTP API available' || true";
        var back = "node HTTP API available";
        Eventually.await(
                READY_MAX,
                () -> debian.run(events),
                () -> debian.run(events).lines().count() >= 6);
        assertThat(debian.run(events).lines())
                .containsExactly("Stopping rqlited@1", back, "Stopping rqlited@2", back, "Stopping rqlited@3", back);
    }

    private static Path built() throws IOException {
        try (var found = Files.newDirectoryStream(BUILT, "rqlited_*.deb")) {
            return found.iterator().next();
        }
    }

    private static void awaitReady(DebianMachine debian) {
        Eventually.await(
                READY_MAX,
                () -> debian.run("journalctl --no-pager -n 100"),
                () -> PORTS.stream()
                        .allMatch(port ->
                                curl(debian, "localhost:" + port + "/readyz").contains("[+]store ok")));
    }

    private static void write(DebianMachine debian, String sql) {
        var said = curl(debian, "-HContent-Type: application/json", "-d[\"" + sql + "\"]", "localhost:4003/db/execute");
        assertThat(said).startsWith("{\"results\":[{").doesNotContain("error");
    }

    private static String curl(DebianMachine debian, String... arguments) {
        return debian.beside(Stream.concat(Stream.of("curl", "-s"), Stream.of(arguments))
                        .toArray(String[]::new))
                .said();
    }
}
