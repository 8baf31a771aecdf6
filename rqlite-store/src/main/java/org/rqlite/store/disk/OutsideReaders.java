// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Names the other programs that keep a checkpoint from finishing, where the system tells who holds a lock. Apply
/// thread only.
final class OutsideReaders {
    private static final System.Logger LOG = System.getLogger(OutsideReaders.class.getName());
    private static final Path LOCKS = Path.of("/proc/locks"); // Linux
    // bytes of the -shm file that a transaction locks, see https://sqlite.org/walformat.html#locks; the one after them
    // is locked by whoever has the database open, and holds up nobody
    private static final long FIRST = 120;
    private static final long LAST = 127;

    private final Path sharedMemory;
    private boolean told; // since the last checkpoint that finished

    /// @param sharedMemory the database's `-shm` file
    OutsideReaders(Path sharedMemory) {
        this.sharedMemory = sharedMemory;
    }

    /// A checkpoint was kept from finishing: says once who stands in its way, if it is another program.
    void checkpointBusy() {
        if (told) return;
        var found = processes();
        if (found.isEmpty()) return;
        told = true;
        LOG.log(
                Level.WARNING,
                "another program is reading the database file and blocks snapshots, so the log grows"
                        + " until that program ends its transaction: " + String.join(", ", found));
    }

    void checkpointDone() {
        told = false;
    }

    /// Those that have a transaction open now, such as `process 123 (sqlite3)`.
    private List<String> processes() {
        if (!Files.exists(LOCKS)) return List.of();
        try {
            var inode = ":" + Files.getAttribute(sharedMemory, "unix:ino");
            return Files.readAllLines(LOCKS).stream()
                    .flatMap(line -> holder(line, inode))
                    .distinct()
                    .map(OutsideReaders::named)
                    .toList();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot tell who reads the database file", e);
            return List.of();
        }
    }

    /// The last words of a line are process, device and inode, first and last byte.
    private static Stream<String> holder(String line, String inode) {
        var words = Arrays.asList(line.strip().split(" +")).reversed();
        if (words.size() < 5 || !words.get(2).endsWith(inode) || words.get(0).equals("EOF")) return Stream.empty();
        var isTransaction = Long.parseLong(words.get(1)) <= LAST && Long.parseLong(words.get(0)) >= FIRST;
        var isOurs = words.get(3).equals(String.valueOf(ProcessHandle.current().pid()));
        return isTransaction && !isOurs ? Stream.of(words.get(3)) : Stream.empty();
    }

    private static String named(String process) {
        try {
            var name = Files.readString(Path.of("/proc", process, "comm")).strip();
            return "process %s (%s)".formatted(process, name);
        } catch (IOException _) { // it has just ended
            return "process " + process;
        }
    }
}
