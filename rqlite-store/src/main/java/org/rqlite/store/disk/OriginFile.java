// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.rqlite.store.LogEnd;

/// `DATA/raft/origin`: the log from which this node created its cluster, as `CLUSTER TERM INDEX`. It shows the other
/// survivors of the old cluster that they lose nothing by joining the new one.
///
/// @param dataFolder the node's data directory
public record OriginFile(Path dataFolder) {
    private static final Pattern FORM =
            Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) (\\d{1,18}) (-1|\\d{1,18})\n");

    /// The end of that log; empty if there is no file that can be read.
    public Optional<LogEnd> read() {
        try {
            var line = FORM.matcher(Files.readString(file()));
            if (!line.matches()) return Optional.empty();
            return Optional.of(new LogEnd(
                    UUID.fromString(line.group(1)), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))));
        } catch (IOException _) { // then nobody gives up data on account of this node
            return Optional.empty();
        }
    }

    /// Writes the file, durably.
    public void write(LogEnd origin) throws IOException {
        var line = origin.cluster() + " " + origin.term() + " " + origin.index() + "\n";
        ForcedFile.write(file(), line.getBytes(StandardCharsets.UTF_8));
    }

    private Path file() {
        return dataFolder.resolve("raft/origin");
    }
}
