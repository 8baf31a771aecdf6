// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.function.Consumer;

/// Reads the program that SQLite compiles for a statement, which includes its views, triggers and foreign keys
/// (<https://sqlite.org/opcode.html>).
final class Program {
    private Program() {}

    /// One instruction; valid only while it is being handed over.
    record Instruction(SqliteStatement row) {
        String opcode() {
            return Texts.fromUtf8(row.columnBytes(1));
        }

        /// @param number 1 to 3, for P1 to P3
        long operand(int number) {
            return row.columnLong(1 + number);
        }

        /// P4.
        String text() {
            return Texts.fromUtf8(row.columnBytes(5));
        }
    }

    /// Hands over each instruction; none if the statement does not compile, for it then fails by itself.
    ///
    /// @param sql no `PRAGMA` that sets something, since that may take effect when it is compiled
    static void read(SqliteConnection connection, String sql, Consumer<Instruction> each) {
        try (var rows = connection.prepare("EXPLAIN " + sql)) {
            var instruction = new Instruction(rows);
            while (rows.step()) each.accept(instruction);
        } catch (SqliteException e) {
            if (!ResultCodes.isDeterministic(e.code())) throw e;
        }
    }
}
