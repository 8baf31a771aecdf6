// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.Request;

/// Makes the SQL text of a database fit to be loaded, also if it was analysed or has [virtual tables][ShellDump].
///
/// `sqlite3`, rqlite and this product write the planner's statistics down as rows. Nobody may write those by hand (S7):
/// they are left out, and gathered anew when all else is there.
public final class DumpText {
    private static final Pattern STATISTICS = Pattern.compile("sqlite_stat", Pattern.CASE_INSENSITIVE);
    private static final Pattern WRITABLE = Pattern.compile("writable_schema", Pattern.CASE_INSENSITIVE);

    private DumpText() {}

    /// A text that does the same without writing statistics or the schema by hand.
    ///
    /// @param sql any text without U+0000
    /// @return the same object if it does neither
    public static String loadable(String sql) {
        var isWritable = WRITABLE.matcher(sql).find();
        if (!isWritable && !STATISTICS.matcher(sql).find()) return sql;
        var given = SqlScript.split(sql).statements();
        var statements = isWritable ? rewritten(given) : given;
        var kept = statements.stream()
                .filter(statement -> !isRowOfStatistics(statement))
                .toList();
        if (kept.size() < statements.size()) return analysed(kept);
        if (kept.equals(given)) return sql;
        var text = new StringBuilder(sql.length());
        for (var statement : kept) append(text, statement.text());
        return text.toString();
    }

    private static List<SqlStatement> rewritten(List<SqlStatement> statements) {
        var dump = new ShellDump();
        for (var statement : statements) dump.rewrite(statement);
        dump.rewind();
        return rewritten(statements, dump);
    }

    private static List<SqlStatement> rewritten(List<SqlStatement> statements, ShellDump dump) {
        var rewritten = new ArrayList<SqlStatement>(statements.size());
        for (var statement : statements) rewritten.addAll(dump.rewrite(statement));
        return rewritten;
    }

    /// Whether a text changes settings that outlive it.
    ///
    /// @param sql any text without U+0000
    /// @return true for one that switches foreign keys off, as every dump does
    public static boolean changesConnectionState(String sql) {
        return SqlScript.split(sql).statements().stream().anyMatch(SqlStatement::changesConnectionState);
    }

    /// Makes a part of a text that is loaded in parts.
    static DumpPart part(String sql, long line, ShellDump dump) {
        if (sql.indexOf('\0') >= 0) {
            return new DumpPart("", line, false, false, Optional.of("the text holds the character U+0000" + at(line)));
        }
        var text = new StringBuilder(sql.length());
        var statistics = false;
        var unchecked = false;
        for (var statement : rewritten(SqlScript.split(sql).statements(), dump)) {
            if (statement.verb() == Verb.BEGIN || isCommit(statement)) continue;
            if (isRowOfStatistics(statement)) {
                statistics = true;
                continue;
            }
            var fault = fault(statement);
            if (fault.isPresent()) return new DumpPart("", line, false, false, Optional.of(fault.get() + at(line)));
            if (statement.changesConnectionState()) {
                unchecked |= statement.pragma().orElseThrow().name().equals("foreign_keys");
            } else {
                append(text, statement.text());
            }
        }
        return new DumpPart(text.toString(), line, statistics, unchecked, Optional.empty());
    }

    private static String at(long line) {
        return ", found behind line " + line;
    }

    private static Optional<String> fault(SqlStatement statement) {
        var refusal = StatementGate.refusal(statement, Request.Kind.EXECUTE, StatementGate.TUNING);
        if (refusal.isPresent()) return refusal;
        if (ShellDump.writesSchema(statement))
            return Optional.of(
                    "writing to sqlite_schema is not supported: use ALTER TABLE, or load the database as a file");
        return switch (statement.verb()) {
            case ROLLBACK -> Optional.of("the text ends in ROLLBACK: whoever wrote it met an error");
            case SAVEPOINT, RELEASE -> Optional.of("savepoints are not supported in a text of this size");
            case CREATE ->
                statement.features().contains(SqlStatement.Feature.TEMPORARY)
                        ? Optional.of("temporary objects are not supported in a text of this size")
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    // within the text's own transaction, so that it is loaded whole or not at all
    private static String analysed(List<SqlStatement> kept) {
        var text = new StringBuilder();
        var ends = !kept.isEmpty() && isCommit(kept.getLast());
        for (var statement : ends ? kept.subList(0, kept.size() - 1) : kept) append(text, statement.text());
        append(text, "ANALYZE");
        if (ends) append(text, kept.getLast().text());
        return text.toString();
    }

    private static void append(StringBuilder text, String statement) {
        text.append(statement).append(statement.contains("--") ? "\n;\n" : ";\n"); // a comment may end it
    }

    private static boolean isCommit(SqlStatement statement) {
        return statement.verb() == Verb.COMMIT || statement.verb() == Verb.END;
    }

    // INSERT INTO [main.]sqlite_stat1 ...: nothing else is left out, for it might do more
    private static boolean isRowOfStatistics(SqlStatement statement) {
        if (statement.verb() != Verb.INSERT) return false;
        var tokens = new Tokenizer(statement.text());
        if (!tokens.advance() || !tokens.is("INSERT") || !tokens.advance() || !tokens.is("INTO")) return false;
        if (tokens.advance() && tokens.name().equalsIgnoreCase("main") && tokens.advance()) tokens.advance();
        return STATISTICS.matcher(tokens.name()).lookingAt();
    }
}
