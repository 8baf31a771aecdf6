// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// `DATA/rejoin`: the addresses of the cluster that this node must join after it has set its damaged data aside, one
/// per line. Without it, a node that was started without `-join` would found a second cluster after a crash.
///
/// @param dataFolder locked by this process
public record RejoinFile(Path dataFolder) {
    static final String NAME = "rejoin";

    /// Where the file is.
    public Path path() {
        return dataFolder.resolve(NAME);
    }

    /// The addresses; none if there is no file.
    public List<String> read() throws IOException {
        return Files.exists(path()) ? Files.readAllLines(path()) : List.of();
    }

    /// Writes the file, durably.
    public void write(List<String> addresses) throws IOException {
        ForcedFile.write(path(), (String.join("\n", addresses) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
