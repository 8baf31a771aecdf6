// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.formation.discovery.DiscoveryFlagException;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.ParseOutcome;

/// `-disco-config <(…)`, for which a shell gives the path of a pipe.
class ConfigPipeTest {
    @TempDir
    Path temp;

    private Path pipe;

    @BeforeEach
    void make() throws IOException, InterruptedException {
        pipe = temp.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
    }

    @Test
    void whatComesThroughAPipeIsTheText() {
        Thread.ofPlatform().daemon().start(() -> write("{\"name\":\"db\"}\n"));

        var line = ConfigPipe.taken(line(pipe.toString()));

        assertThat(line.word("disco-config")).isEqualTo("{\"name\":\"db\"}\n");
        assertThat(line.word("disco-key")).isEqualTo("staging");
        // both `-check` and the start look: there is no second reading
        assertThat(ConfigPipe.taken(line)).isEqualTo(line);
    }

    @Test
    void aPipeThroughWhichNothingComesIsNamed() {
        Thread.ofPlatform().daemon().start(() -> write(""));
        assertThatThrownBy(() -> ConfigPipe.taken(line(pipe.toString())))
                .isInstanceOf(DiscoveryFlagException.class)
                .hasMessageContaining("the pipe " + pipe + ": it is empty");

        assertThatThrownBy(() -> ConfigPipe.taken(line(pipe.toString()), Duration.ofMillis(100)))
                .isInstanceOf(DiscoveryFlagException.class)
                .hasMessageContaining("it was not written and closed");
    }

    @Test
    void textAndFilesStayAsTheyAre() throws IOException {
        var file = Files.writeString(temp.resolve("disco.json"), "{}");
        for (var argument : List.of("", "{\"a\":\"\0\"}", file.toString(), temp.toString(), "/no/such/file")) {
            assertThat(ConfigPipe.taken(line(argument)).word("disco-config")).isEqualTo(argument);
        }
    }

    private void write(String text) {
        try {
            Files.writeString(pipe, text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static CommandLine line(String config) {
        var parsed = FlagParser.parse(List.of("-disco-key", "staging", "-disco-config", config, "data"));
        return ((ParseOutcome.Parsed) parsed).line();
    }
}
