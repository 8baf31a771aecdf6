// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.nio.file.Path;

/// What a disk has left. `FileStore` would tell it too, but only where the table of mounts names the disk, which it
/// does not in a changed root.
public final class FreeSpace {
    private FreeSpace() {}

    /// What this user may still write.
    ///
    /// @param path exists
    /// @return bytes; [Long#MAX_VALUE] if it cannot be told
    public static long of(Path path) {
        var file = path.toFile();
        return file.getTotalSpace() == 0 ? Long.MAX_VALUE : file.getUsableSpace();
    }
}
