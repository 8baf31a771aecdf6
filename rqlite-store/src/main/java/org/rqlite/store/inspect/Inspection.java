// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.rqlite.engine.sqlite.RowCounts;
import org.rqlite.store.extension.ExtensionFiles;
import org.rqlite.store.load.LocalLoads;

/// What a database file holds that has passed the checks of a load.
///
/// @param rows by table
public record Inspection(SortedMap<String, Long> rows) {
    /// Looks at a file. Blocks, some seconds for each gigabyte.
    ///
    /// @param file a copy: its header is changed
    /// @param extensionPaths as for `-extensions-path`
    /// @return what it holds
    /// @throws org.rqlite.api.InvalidDatabaseException if a load would refuse it
    /// @throws IOException if the disk refuses
    public static Inspection of(Path file, List<Path> extensionPaths) throws IOException {
        var extensions = ExtensionFiles.beside(file, extensionPaths);
        LocalLoads.check(file, extensions);
        return new Inspection(RowCounts.of(file, extensions));
    }
}
