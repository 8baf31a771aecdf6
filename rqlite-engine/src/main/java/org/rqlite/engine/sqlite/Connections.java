// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.sql.ScriptCache;

/// All that has one database file open.
///
/// @param writer the connection that changes it
/// @param readers connections that do not
/// @param pins connections that read for transactions
/// @param report its connection outlives the writer, whose closing would be a checkpoint (I5)
/// @param applier applies requests to the writer
record Connections(Writer writer, ReaderPool readers, Pins pins, EngineReport report, GroupApplier applier) {
    static Connections open(EngineConfig config, ScriptCache scripts, ConnectionState state, int groupRequestsMax) {
        var writer = Writer.open(config, state);
        var report = new EngineReport(Reader.connect(config, state.foreignKeys()), config.databaseFile());
        var readers = ReaderPool.start(config, scripts, () -> writer.state().foreignKeys());
        var pins = new Pins(readers::openExtra, () -> writer.state().fence());
        return new Connections(writer, readers, pins, report, new GroupApplier(writer, scripts, groupRequestsMax));
    }

    /// Closes readers, then the writer. The main file stays as the last checkpoint left it (I5).
    ///
    /// @param why told to reads under way
    void close(String why) {
        readers.close(why);
        pins.close();
        writer.close();
        report.close();
    }
}
