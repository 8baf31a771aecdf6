// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Ports;

/// `-disco-config <(…)` as a shell gives it, through the launcher.
class ConfigPipeIT {
    @TempDir
    Path home;

    @Test
    void whatACommandPrintsIsTheConfig() throws IOException, InterruptedException {
        assertThat(doctor("echo '{\"name\":\"localhost\",\"port\":24002}'"))
                .contains("ok       discovery: found ")
                .contains("127.0.0.1:24002");
        assertThat(doctor("true")).contains("it is empty: check the command that writes to it");
    }

    private String doctor(String command) throws IOException, InterruptedException {
        var line =
                "exec \"$0\" doctor -http-addr 127.0.0.1:%d -raft-addr 127.0.0.1:%d -disco-mode dns -disco-config <(%s) %s"
                        .formatted(Ports.free(), Ports.free(), command, home.resolve("data"));
        var shell = new ProcessBuilder("bash", "-c", line, TestNode.launcher().toString())
                .redirectErrorStream(true)
                .start();
        var said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        shell.waitFor();
        return said;
    }
}
