// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.sql.ScriptCache;

/// All that has one database file open.
///
/// @param readers connections that do not change it
/// @param pins connections that read for transactions
/// @param report its connection outlives the writer, whose closing would be a checkpoint (I5)
/// @param applier applies requests to the writer
record Connections(ReaderPool readers, Pins pins, EngineReport report, GroupApplier applier) {
    static Connections open(EngineConfig config, ScriptCache scripts, ConnectionState state, int groupRequestsMax) {
        var applier = new GroupApplier(Writer.open(config, state), scripts, groupRequestsMax);
        var report = new EngineReport(Reader.connect(config, state.foreignKeys()), config.databaseFile());
        var readers = ReaderPool.start(config, scripts, () -> applier.writer().readSettings());
        var pins = new Pins(readers::openExtra, () -> applier.writer().state().fence());
        return new Connections(readers, pins, report, applier);
    }

    /// The connection that changes the file.
    Writer writer() {
        return applier.writer();
    }

    /// Closes readers, then the writer. The main file stays as the last checkpoint left it (I5).
    ///
    /// @param why told to reads under way
    void close(String why) {
        readers.close(why);
        pins.close();
        writer().close();
        report.close();
    }
}
