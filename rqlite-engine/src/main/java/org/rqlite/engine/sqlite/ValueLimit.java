// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Bounds the memory of one row on a connection that serves reads or drafts. SQLite cannot be interrupted
/// while it computes a row, so the values that a statement may hold at once share the memory limit. One
/// thread.
final class ValueLimit {
    private static final int TEXTS_MAX = 256;
    private static final int TEXT_LENGTH_MAX = 16 << 10;
    private static final Pattern ADD = Pattern.compile("(?i)\\bADD\\b");
    // a number, or a part of a value that is counted as the argument
    private static final Pattern SMALL_RESULT = Pattern.compile(
            "(abs|avg|count|date|datetime|glob|instr|julianday|length|like|octet_length|random|round|sum|time|total"
                    + "|typeof|unixepoch|->>?|jsonb?_extract|json_type|json_valid|unhex)\\(.*");

    // about as large as their first argument, or smaller
    private static final Pattern KEEPS_SIZE =
            Pattern.compile("(jsonb?|lower|upper|[lr]?trim|substr|substring|nullif)\\(.*");

    private final Map<String, Integer> counts = new HashMap<>(); // of the values that a text holds
    private @Nullable ComputingSchema counted; // the version for which they hold

    /// The largest value that a statement may handle. Half of the memory is left for copies.
    long bytesMax(SqliteConnection connection, SqlStatement statement, ComputingSchema schema) {
        if (!schema.equals(counted) || counts.size() >= TEXTS_MAX) counts.clear();
        counted = schema;
        var sql = statement.text();
        int count = sql.length() > TEXT_LENGTH_MAX
                ? count(connection, statement, schema)
                : counts.computeIfAbsent(sql, _ -> count(connection, statement, schema));
        return count == 0 ? Long.MAX_VALUE : MemoryGauge.growthMax() / 2 / count;
    }

    /// What to tell the client of a statement that has met its limit.
    static String exceeded(long bytesMax) {
        return "string or blob too big: this node has memory for " + bytesMax
                + " bytes in each value or row of this statement; compute or return fewer or smaller values";
    }

    private static int count(SqliteConnection connection, SqlStatement statement, ComputingSchema schema) {
        connection.run("SELECT 1 FROM sqlite_schema LIMIT 1"); // EXPLAIN would not notice a new schema
        var values = new HeldValues();
        // the rows are checked for a new column by a program that is compiled only then
        var addsColumn =
                statement.verb() == Verb.ALTER && ADD.matcher(statement.text()).find();
        if (statement.verb() != Verb.PRAGMA) Program.read(connection, statement.text(), values::add);
        if (addsColumn || statement.features().contains(Feature.CHECKS_INTEGRITY)) {
            Program.read(connection, "PRAGMA quick_check", instruction -> {
                if (instruction.opcode().equals("Rewind")) values.nextRow(); // of the next table
                values.add(instruction);
            });
        }
        for (var content : values.usesVirtualTable ? schema.contents() : Set.<String>of()) {
            Program.read(connection, "SELECT * FROM \"" + content.replace("\"", "\"\"") + '"', values::add);
        }
        return values.most + (addsColumn ? SchemaText.operands(statement.text()) : 0);
    }

    /// Counts the registers that get a computed value, and the further copies of the value that is copied most.
    /// Different columns of a stored row do not count, since the whole row is no larger than one value may be.
    private static final class HeldValues {
        private final Set<Long> computed = new HashSet<>();
        private final Map<Origin, Set<Long>> copies = new HashMap<>(); // the registers that hold each value
        private final Map<Long, Origin> origins = new HashMap<>(); // by register
        private final Map<Long, Long> rootPages = new HashMap<>(); // by cursor
        private final Set<Long> coroutines = new HashSet<>(); // the first may be a long list of rows
        private final Set<Long> given = new HashSet<>(); // registers that were just filled from the request itself
        private final Set<Long> parameters = new HashSet<>(); // that have been used
        private int furtherCopies;
        private int most;
        private boolean usesVirtualTable;

        /// A column of the table at a root page, which is 0 for any temporary one; or a register, at page -1.
        private record Origin(long rootPage, long index) {}

        void add(Program.Instruction instruction) {
            var opcode = instruction.opcode();
            if (isGiven(opcode, instruction)) return;
            given.clear();
            switch (opcode) {
                case "Function", "PureFunc", "AggStep" -> {
                    if (!SMALL_RESULT.matcher(instruction.text()).matches()) computed.add(instruction.operand(3));
                }
                case "Concat" -> computed.add(instruction.operand(3));
                case "OpenRead", "OpenWrite" -> rootPages.put(instruction.operand(1), instruction.operand(2));
                case "Column", "VColumn" ->
                    copy(
                            new Origin(rootPages.getOrDefault(instruction.operand(1), 0L), instruction.operand(2)),
                            instruction.operand(3));
                case "Copy" -> {
                    for (var i = 0L; i <= instruction.operand(3); i++)
                        copy(origin(instruction.operand(1) + i), instruction.operand(2) + i);
                }
                case "SCopy" -> origins.put(instruction.operand(2), origin(instruction.operand(1)));
                case "VOpen", "VUpdate", "VCheck" -> usesVirtualTable = true;
                case "Init" -> nextRow(); // of a trigger
                case "Yield" -> {
                    if (instruction.operand(2) == 0 && coroutines.size() == 1) nextRow();
                }
                case "InitCoroutine" -> coroutines.add(instruction.operand(1));
                default -> {}
            }
            most = Math.max(most, computed.size() + furtherCopies);
        }

        /// Whether an instruction only passes literals or parameters on, each once. All such values together are no
        /// larger than the request.
        private boolean isGiven(String opcode, Program.Instruction instruction) {
            var output = switch (opcode) {
                case "String8", "Integer" -> 2;
                case "Variable" -> parameters.add(instruction.operand(1)) ? 2 : 0;
                case "Concat" -> given.remove(instruction.operand(1)) && given.remove(instruction.operand(2)) ? 3 : 0;
                case "Function" ->
                    given.remove(instruction.operand(2))
                                    && KEEPS_SIZE.matcher(instruction.text()).matches()
                            ? 3
                            : 0;
                default -> 0;
            };
            if (output != 0) given.add(instruction.operand(output));
            return output != 0;
        }

        private void nextRow() {
            computed.clear();
            copies.clear();
            furtherCopies = 0;
        }

        private Origin origin(long register) {
            return origins.getOrDefault(register, new Origin(-1, register));
        }

        private void copy(Origin source, long register) {
            origins.put(register, source);
            var registers = copies.computeIfAbsent(source, _ -> new HashSet<>());
            registers.add(register);
            furtherCopies = Math.max(furtherCopies, registers.size() - 1);
        }
    }
}
