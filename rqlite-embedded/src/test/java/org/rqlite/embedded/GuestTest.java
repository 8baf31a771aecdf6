// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes leave the JVM of their application as they found it, see [HostProgram] and [Traces].
class GuestTest {
    @TempDir
    Path folder;

    @Test
    void nodesLeaveNothingBehind() throws Exception {
        run("1", "alone", "http", "cluster");
    }

    @Test
    @Tag("full")
    void nodesThatStartAgainOrFailLeaveNothingBehind() throws Exception {
        run("3", "alone", "http", "cluster", "refused", "broken");
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        var path = String.join(
                File.pathSeparator,
                System.getProperty("jdk.module.path", ""),
                System.getProperty("java.class.path"),
                Path.of("target", "test-classes").toString()); // patched into the module, on no path
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED", // to see the shutdown hooks
                "-cp",
                path,
                HostProgram.class.getName(),
                folder.toString()));
        command.addAll(List.of(arguments));
        var output = folder.resolve("output");
        var program = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            var passed = program.waitFor(5, TimeUnit.MINUTES) && program.exitValue() == 0;
            assertThat(passed)
                    .as("the program has ended well, output: %s", Files.readString(output))
                    .isTrue();
        } finally {
            program.destroyForcibly();
        }
    }
}
