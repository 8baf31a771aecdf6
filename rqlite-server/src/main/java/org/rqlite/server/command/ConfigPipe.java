// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.rqlite.api.TextEncoding;
import org.rqlite.formation.discovery.DiscoveryFlagException;
import org.rqlite.server.flags.CommandLine;

/// `-disco-config <(…)`: what comes through a pipe comes once, so it takes the place of the path before anybody looks.
public final class ConfigPipe {
    private static final String FLAG = "disco-config";
    private static final int BYTES_MAX = 1 << 20;
    private static final Duration LONGEST = Duration.ofSeconds(30); // a command that asks a vault takes its time

    private ConfigPipe() {}

    /// Reads the pipe that the flag names, if it names one; for half a minute at most.
    ///
    /// @param line as it was given
    /// @return with the text instead
    /// @throws DiscoveryFlagException if nothing comes, or no text
    public static CommandLine taken(CommandLine line) {
        return taken(line, LONGEST);
    }

    static CommandLine taken(CommandLine line, Duration longest) {
        var argument = line.word(FLAG);
        return isPipe(argument) ? line.with(FLAG, text(argument, longest)) : line;
    }

    private static boolean isPipe(String argument) {
        try {
            var path = Path.of(argument);
            return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
        } catch (InvalidPathException _) { // JSON
            return false;
        }
    }

    private static String text(String pipe, Duration longest) {
        var reading = new FutureTask<>(() -> read(Path.of(pipe)));
        // a pipe that nobody writes to holds its reader for ever
        Thread.ofPlatform().daemon().name("disco-config").start(reading);
        try {
            var text = reading.get(longest.toMillis(), TimeUnit.MILLISECONDS);
            if (!text.isBlank()) return text;
            throw fault(pipe, "it is empty: check the command that writes to it");
        } catch (TimeoutException _) {
            throw fault(pipe, "it was not written and closed within " + longest.toSeconds() + "s");
        } catch (ExecutionException e) {
            throw fault(pipe, String.valueOf(e.getCause()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw fault(pipe, "interrupted");
        }
    }

    private static String read(Path pipe) throws IOException {
        try (var in = Files.newInputStream(pipe)) {
            var bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw new IOException("longer than 1 MB");
            return TextEncoding.decode(bytes);
        }
    }

    private static DiscoveryFlagException fault(String pipe, String reason) {
        return new DiscoveryFlagException("-" + FLAG + " names the pipe " + pipe + ": " + reason);
    }
}
