// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.rqlite.engine.sqlite.TableScripts;

/// Tables of a database file on their way into a running cluster, as SQL texts for `/db/load`.
///
/// @param tables their names
/// @param replace whether tables of these names are dropped
/// @param staging what the names of the staging tables begin with: a plain word that no other table begins with
public record TableTransfer(List<String> tables, boolean replace, String staging) {
    /// Hands over the texts. Blocks.
    ///
    /// @param file has passed [Inspection#of]
    /// @param stage runs a text that only fills staging tables
    /// @param finish runs the last text, which makes all tables in one transaction
    /// @return the number of rows by table; empty for a virtual table that has none of its own
    /// @throws org.rqlite.api.DatabaseException if a table is missing or cannot be read
    public SequencedMap<String, OptionalLong> run(Path file, Consumer<String> stage, Consumer<String> finish) {
        var last = new TableScripts(staging, stage).write(file, tables, replace);
        finish.accept(last.sql());
        return last.rows();
    }

    /// The text that removes the staging tables after a failure.
    ///
    /// @return harmless if there are none
    public String cleanUp() {
        return TableScripts.cleanUp(staging, tables.size());
    }
}
