// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The POSIX locks that this process holds, as Linux tells them.
public final class FileLocks {
    private FileLocks() {}

    /// What locks of this process are on a file; none is left once any descriptor of it was closed.
    public static List<String> on(Path file) throws IOException {
        var inode = ":" + Files.getAttribute(file, "unix:ino") + " ";
        var process = " " + ProcessHandle.current().pid() + " ";
        return Files.readAllLines(Path.of("/proc/locks")).stream()
                .filter(line -> line.contains(inode) && line.contains(process))
                .toList();
    }
}
