// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Prerequisites;

/// The shell in a pseudo-terminal of 80 columns and 30 rows, whose screen tmux keeps.
final class Tmux implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Rqlite tmux;

    Tmux(Rqlite shell) {
        var socket = "tmux-" + UUID.randomUUID().toString().substring(0, 8);
        var program = Prerequisites.program("tmux").toString();
        tmux = new Rqlite(shell.home(), List.of(program, "-u", "-f", "/dev/null", "-S", socket), shell.variables());
        var session = shell.under("sh", "-c", "trap : INT; TERM=screen \"$@\"; echo exit code $?; read line", "sh");
        call(session.under("new-session", "-d", "-x", "80", "-y", "30")
                .command()
                .toArray(String[]::new));
    }

    private String call(String... arguments) {
        var ended = tmux.run(arguments);
        assertThat(ended.status()).as("%s", ended).isZero();
        return ended.out();
    }

    Tmux type(String text) {
        call("send-keys", "-l", "--", text);
        return this;
    }

    Tmux press(String key) {
        call("send-keys", key);
        return this;
    }

    /// Waits for the prompt, and clears the screen.
    Tmux prompt() {
        awaitMatch("(?s).*\\d[*!]?>").press("C-l");
        return awaitMatch("\\S+>");
    }

    /// Enters a line on an empty screen.
    Tmux enter(String line) {
        return prompt().type(line + "\r").awaitMatch("(?s)(?!\\S+>$).*");
    }

    String screen() {
        return call("capture-pane", "-p", "-J").replaceAll("(?m) +$", "").strip();
    }

    String withColors() {
        return call("capture-pane", "-p", "-e");
    }

    /// Has all that is written to the terminal copied to a file.
    void record(Path file) {
        call("pipe-pane", "cat > '" + file + "'");
    }

    Tmux await(String... texts) {
        Eventually.passes(PATIENCE, () -> assertThat(screen()).contains(texts));
        return this;
    }

    Tmux awaitMatch(String pattern) {
        Eventually.passes(PATIENCE, () -> assertThat(screen()).matches(pattern));
        return this;
    }

    @Override
    public void close() {
        call("kill-server");
    }
}
