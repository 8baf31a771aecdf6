// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.rqlite.store.disk.ForcedFile;

/// `DATA/addresses`: where members were heard last, a line each.
///
/// New addresses get into the log only once there is a leader. If the nodes end right after it was elected, each begins
/// by greeting these (S3). They are no more than that: who answers there says itself who it is.
public final class AddressFile {
    private static final System.Logger LOG = System.getLogger(AddressFile.class.getName());

    private final Path file;
    private List<String> written; // guarded by this

    /// Reads the file.
    public AddressFile(Path dataFolder) {
        this.file = dataFolder.resolve("addresses");
        this.written = read(file);
    }

    /// What the file says.
    public synchronized List<String> addresses() {
        return written;
    }

    /// Replaces the content if it is another; forced when it returns.
    synchronized void write(List<String> addresses) {
        if (addresses.equals(written)) return;
        try {
            ForcedFile.write(file, (String.join("\n", addresses) + "\n").getBytes(StandardCharsets.UTF_8));
            written = List.copyOf(addresses);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot save the addresses of the other nodes", e);
        }
    }

    private static List<String> read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot read the saved addresses of the other nodes", e);
            return List.of();
        }
    }
}
