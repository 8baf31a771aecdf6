// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Set;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;

/// Reads of one state of the database that lies between two entries of the log. The writer commits in the
/// middle of entries too, so its owner must say when such a read may begin. Any thread may call; the methods
/// block.
public final class AlignedReads {
    private final CurrentReaders readers;

    /// Knows when the database is between two entries.
    @FunctionalInterface
    public interface Boundary {
        /// Runs an action at such a moment, if one comes within a fraction of a second.
        ///
        /// @return whether it has run
        boolean tryAt(Runnable action);
    }

    AlignedReads(CurrentReaders readers) {
        this.readers = readers;
    }

    /// As [SqliteEngine#query].
    public void query(Request request, ResultSink results, Cancellation cancellation, Boundary boundary) {
        readers.work(
                "query",
                ReadLimit.of(request.dbTimeout(), cancellation),
                at(boundary, (reader, limit) -> reader.read(request, limit, results)));
    }

    /// As [SqliteEngine#dump].
    ///
    /// @param begun runs before the first piece, once the writer may go on
    public void dump(Set<String> tables, BackupSink sink, Boundary boundary, Runnable begun) {
        readers.work("backup", at(boundary, (reader, limit) -> {
            begun.run();
            reader.dump(tables, limit, sink);
        }));
    }

    private static ReaderPool.Work at(Boundary boundary, ReaderPool.Work work) {
        return (reader, limit) -> {
            try {
                while (!boundary.tryAt(reader::beginReading)) limit.check();
                work.run(reader, limit);
            } finally {
                reader.unpin();
            }
        };
    }
}
