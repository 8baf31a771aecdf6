// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// One shell in which the pages on security are typed, block by block. It ends at the first command that fails.
public final class SecurityGuide implements AutoCloseable {
    static final String PAGE = "operating/security.md";
    private static final Duration BLOCK_MAX = Duration.ofMinutes(5);

    private final String ports = "localhost:" + Ports.freeTen();
    private final Typed typed;
    private int blocks;

    /// Makes the folder `secrets`, as the first two sections do.
    SecurityGuide(Path home) throws IOException {
        var said = home.resolve("said");
        var builder = new ProcessBuilder("bash")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        builder.environment().put("PATH", TestNode.launcher().getParent() + ":" + System.getenv("PATH"));
        builder.environment().put("RQLITED_JAVA_OPTS", String.join(" ", TestNode.javaOptions()));
        typed = new Typed(builder.start(), said);
        type("set -e; trap 'tail -n 20 *.log; kill $(jobs -p)' EXIT");
        type(block(PAGE, "Certificates"));
        type(block(PAGE, "Users"));
    }

    /// Leaves the files of the first two sections in a folder.
    public static void makeSecrets(Path home) throws IOException {
        new SecurityGuide(home).close();
    }

    static String block(String page, String heading) {
        return Guide.blocks(page).stream()
                .filter(block -> block.heading().equals(heading))
                .findFirst()
                .orElseThrow()
                .text();
    }

    /// With the ports of this test.
    String here(String text) {
        return text.replace("localhost:400", ports);
    }

    /// Types commands, and returns what they printed.
    String type(String commands) throws IOException {
        var before = typed.text().length();
        var end = "end of block " + ++blocks;
        typed.shell()
                .outputWriter()
                .append(here(commands) + "\necho " + end + "\n")
                .flush();
        Eventually.await(
                BLOCK_MAX,
                typed::text,
                () -> typed.text().contains(end) || !typed.shell().isAlive());
        assertThat(typed.text()).as(commands).contains(end);
        return typed.text().substring(before, typed.text().indexOf(end));
    }

    @Override
    public void close() {
        typed.close();
    }
}
