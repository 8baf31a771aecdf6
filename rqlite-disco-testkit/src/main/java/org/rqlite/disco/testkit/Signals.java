// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.rqlite.testkit.Eventually;

/// Signals to processes.
public final class Signals {
    private static final Duration SENT_MAX = Duration.ofSeconds(10);

    private Signals() {}

    /// Stops a process where it is, and waits until all its threads stand: on a busy machine some run on for a while.
    ///
    /// @param process that is to stand still
    public static void freeze(ProcessHandle process) {
        send(process, "STOP");
        Eventually.await(SENT_MAX, "threads of " + process.pid() + " stand still", () -> stands(process));
    }

    /// Lets a frozen process go on.
    ///
    /// @param process that stands still
    public static void thaw(ProcessHandle process) {
        send(process, "CONT");
    }

    private static void send(ProcessHandle process, String signal) {
        try {
            var kill = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                    .inheritIO()
                    .start();
            if (!kill.waitFor(SENT_MAX.toSeconds(), TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new AssertionError("no signal " + signal + " to " + process.pid());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean stands(ProcessHandle process) {
        var threads = Path.of("/proc", Long.toString(process.pid()), "task");
        if (Files.notExists(threads)) return true; // another system than Linux does not tell
        try (var all = Files.newDirectoryStream(threads)) {
            for (var thread : all) {
                var stat = Files.readString(thread.resolve("stat"));
                var state = stat.charAt(stat.lastIndexOf(')') + 2); // behind a name in brackets
                if (state == 'R' || state == 'S') return false; // any other does nothing before it meets the signal
            }
            return true;
        } catch (IOException | DirectoryIteratorException _) {
            return false; // a thread that ended meanwhile
        }
    }
}
