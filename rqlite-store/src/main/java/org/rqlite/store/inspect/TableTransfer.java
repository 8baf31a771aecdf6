// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.rqlite.api.RefusedException;
import org.rqlite.engine.sqlite.TableScripts;
import org.rqlite.store.extension.ExtensionFiles;

/// Tables of a database file on their way into a running cluster, as SQL texts for `/db/load`.
///
/// @param tables their names
/// @param replace whether tables of these names are dropped
/// @param staging what the names of the staging tables begin with: a plain word that no other table begins with
public record TableTransfer(List<String> tables, boolean replace, String staging) {
    /// Hands over the texts. Blocks.
    ///
    /// @param file has passed [Inspection#of]
    /// @param extensionPaths as for `-extensions-path`
    /// @param stage runs a text that only fills staging tables
    /// @param finish runs the last text, which makes all tables in one transaction
    /// @return the number of rows by table; empty for a virtual table that has none of its own
    /// @throws org.rqlite.api.DatabaseException if a table is missing or cannot be read
    public SequencedMap<String, OptionalLong> run(
            Path file, List<Path> extensionPaths, Consumer<String> stage, Consumer<String> finish) {
        try {
            var last = new TableScripts(staging, stage)
                    .write(file, tables, replace, ExtensionFiles.beside(file, extensionPaths));
            finish.accept(last.sql());
            return last.rows();
        } catch (IOException e) {
            throw new RefusedException(String.valueOf(e.getMessage()));
        }
    }

    /// The text that removes the staging tables after a failure.
    ///
    /// @return harmless if there are none
    public String cleanUp() {
        return TableScripts.cleanUp(staging, tables.size());
    }
}
