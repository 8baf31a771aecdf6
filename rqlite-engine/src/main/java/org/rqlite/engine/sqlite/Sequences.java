// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashSet;
import java.util.Set;
import org.rqlite.engine.sql.SqlStatement;

/// Tells an `AUTOINCREMENT` that has used up its numbers, which every node meets alike, from a full disk (S19).
record Sequences(Writer writer) {
    private static final String EXHAUSTED =
            "SELECT name FROM main.sqlite_sequence WHERE CAST(seq AS INTEGER) = " + Long.MAX_VALUE;
    private static final long ROOM_BYTES_MIN = 1 << 20;

    /// Whether a statement may insert into a table that has no numbers left. It must be asked before the statement
    /// runs, since the error can roll back the transaction that has used them up.
    boolean mayBeExhausted(SqlStatement statement) {
        if (!statement.verb().changesRows() || !writer.schema().hasSequences()) return false;
        var tables = exhausted();
        if (tables.isEmpty()) return false;
        var before = tables.size();
        Program.read(writer.connection(), statement.text(), instruction -> {
            if (instruction.opcode().equals("String8")) tables.remove(instruction.text());
        });
        return tables.size() < before;
    }

    /// The tables that have no numbers left.
    Set<String> exhausted() {
        var tables = new HashSet<String>();
        try {
            var query = writer.statements().take(EXHAUSTED);
            try {
                while (query.step()) tables.add(Texts.fromUtf8(query.columnBytes(0)));
            } finally {
                writer.statements().give(EXHAUSTED, query);
            }
        } catch (SqliteException e) {
            if (e.code() != ResultCodes.ERROR) throw e; // otherwise a rollback has taken the table away
        }
        return tables;
    }

    boolean diskHasRoom() {
        return writer.config().databaseFile().toFile().getUsableSpace() >= ROOM_BYTES_MIN;
    }
}
