// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.Verb;

/// Bounds the memory of one row on a connection that serves reads or drafts. SQLite cannot be interrupted
/// while it computes a row, so the values that a statement may hold at once share the memory limit. One
/// thread.
final class ValueLimit {
    private static final int TEXTS_MAX = 256;
    private static final int TEXT_LENGTH_MAX = 16 << 10;
    // a number, or a part of a value that is counted as the argument
    private static final Pattern SMALL_RESULT = Pattern.compile(
            "(abs|avg|count|date|datetime|glob|instr|julianday|length|like|octet_length|random|round|sum|time|total"
                    + "|typeof|unixepoch|->>?|jsonb?_extract|json_type|json_valid|unhex)\\(.*");

    private final Map<String, Integer> counts = new HashMap<>(); // of the values that a text holds
    private long schemaVersion = -1;

    /// The largest value that a statement may handle. Half of the memory is left for copies.
    ///
    /// @param version of the schema, see [SchemaFacts#version]
    long bytesMax(SqliteConnection connection, SqlStatement statement, long version) {
        if (statement.verb() == Verb.PRAGMA) return Long.MAX_VALUE;
        if (version != schemaVersion || counts.size() >= TEXTS_MAX) counts.clear();
        schemaVersion = version;
        var sql = statement.text();
        int count = sql.length() > TEXT_LENGTH_MAX
                ? count(connection, sql)
                : counts.computeIfAbsent(sql, _ -> count(connection, sql));
        return count == 0 ? Long.MAX_VALUE : MemoryGauge.growthMax() / 2 / count;
    }

    /// What to tell the client of a statement that has met its limit.
    static String exceeded(long bytesMax) {
        return "string or blob too big: this node has memory for " + bytesMax
                + " bytes in each value or row of this statement; compute or return fewer or smaller values";
    }

    private static int count(SqliteConnection connection, String sql) {
        connection.run("SELECT 1 FROM sqlite_schema LIMIT 1"); // EXPLAIN would not notice a new schema
        var values = new HeldValues();
        Program.read(connection, sql, values::add);
        return values.most;
    }

    /// Counts the registers that get a computed value, and the further copies of the value that is copied most.
    /// Different columns of a stored row do not count, since the whole row is no larger than one value may be.
    private static final class HeldValues {
        private final Set<Long> computed = new HashSet<>();
        private final Map<Long, Set<Long>> copies = new HashMap<>(); // by register, or by the complement of a column
        private final Set<Long> coroutines = new HashSet<>(); // the first may be a long list of rows
        private int furtherCopies;
        private int most;

        void add(Program.Instruction instruction) {
            switch (instruction.opcode()) {
                case "Function", "PureFunc", "AggStep" -> {
                    if (!SMALL_RESULT.matcher(instruction.text()).matches()) computed.add(instruction.operand(3));
                }
                case "Concat" -> computed.add(instruction.operand(3));
                case "Column", "VColumn" -> copy(~instruction.operand(2), instruction.operand(3));
                case "Copy" -> copy(instruction.operand(1), instruction.operand(2));
                case "Init" -> nextRow(); // of a trigger
                case "Yield" -> {
                    if (instruction.operand(2) == 0 && coroutines.size() == 1) nextRow();
                }
                case "InitCoroutine" -> coroutines.add(instruction.operand(1));
                default -> {}
            }
            most = Math.max(most, computed.size() + furtherCopies);
        }

        private void nextRow() {
            computed.clear();
            copies.clear();
            furtherCopies = 0;
        }

        private void copy(long source, long register) {
            var registers = copies.computeIfAbsent(source, _ -> new HashSet<>());
            registers.add(register);
            furtherCopies = Math.max(furtherCopies, registers.size() - 1);
        }
    }
}
