// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;

/// Holds one screen of text back. If more comes, all of it goes to the user's pager.
final class Pager extends OutputStream {
    private static final int NOT_FOUND = 127;

    private final String command;
    private final Screen.Size size;
    private final Output terminal;
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private @Nullable Process process;

    Pager(String command, Screen.Size size, Output terminal) {
        this.command = command;
        this.size = size;
        this.terminal = terminal;
    }

    /// Empty if there is no pager.
    static String command(Map<String, String> environment) {
        var chosen = environment.getOrDefault("RQLITE_PAGER", environment.get("PAGER"));
        if (chosen != null) return chosen;
        var path = environment.getOrDefault("PATH", "").split(":", -1);
        return Stream.of("less", "more")
                .filter(name -> Stream.of(path).anyMatch(folder -> new File(folder, name).canExecute()))
                .findFirst()
                .orElse("");
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        held.write(bytes, offset, length);
        if (process == null) {
            var lines = held.toString(UTF_8).replaceAll("\033\\[[0-9;]*m", "").lines();
            if (lines.mapToInt(line -> 1 + (line.length() - 1) / size.columns()).sum() < size.rows() - 1) return;
            terminal.flush();
            // Ctrl-C is the pager's business, and must not end the sh that waits for it.
            var builder = new ProcessBuilder("sh", "-c", "trap : INT; " + command).inheritIO();
            builder.environment().merge("LESS", "-FRX", (own, _) -> "-R " + own);
            process = builder.redirectInput(ProcessBuilder.Redirect.PIPE).start();
        }
        try {
            held.writeTo(process.getOutputStream());
            held.reset();
        } catch (IOException _) {
            throw new ShellException(Failure.BROKEN_PIPE, "the pager has ended");
        }
    }

    @Override
    public void close() {
        if (process == null) {
            terminal.control(held.toString(UTF_8)).flush();
            return;
        }
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            // the user has left before the end
        }
        if (process.onExit().join().exitValue() == NOT_FOUND)
            terminal.line("The pager was not found. Set PAGER, or enter .pager off.")
                    .flush();
    }
}
