// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Gives each failure its subclass of `SQLException` and its SQLState.
public final class Failures {
    static final int INTERRUPT = 9;
    private static final int CONSTRAINT = 19;
    // https://sqlite.org/rescode.html
    private static final List<String> NAMES =
            List.of(("OK ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT"
                            + " IOERR CORRUPT NOTFOUND FULL CANTOPEN PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH MISUSE NOLFS"
                            + " AUTH FORMAT RANGE NOTADB")
                    .split(" "));
    private static final List<String> CONSTRAINTS =
            List.of("CHECK COMMITHOOK FOREIGNKEY FUNCTION NOTNULL PRIMARYKEY TRIGGER UNIQUE VTAB ROWID PINNED DATATYPE"
                    .split(" "));
    // SQLITE_ERROR stands for all of these. The first that fits counts.
    private static final List<Map.Entry<Pattern, String>> BY_TEXT = List.of(
            text("no such (table|view)", "42S02"),
            text("no such column|table .* has no column named", "42S22"),
            text("no such index", "42S12"),
            text("(table|view) .* already exists", "42S01"),
            text("index .* already exists", "42S11"),
            text("duplicate column name", "42S21"),
            text("integer overflow", "22003"),
            text(
                    "malformed JSON|bad JSON path|JSON cannot hold|ESCAPE expression|fts5: |LIKE or GLOB pattern",
                    "22000"),
            text("cannot (start|commit|rollback|VACUUM)", "25000"));

    private Failures() {}

    private static Map.Entry<Pattern, String> text(String start, String state) {
        return Map.entry(Pattern.compile(start), state);
    }

    /// The failure of a statement. As in sqlite-jdbc, the error code is the primary one and the message names the
    /// extended one.
    public static SQLException ofStatement(String text, int extendedCode, Optional<Limits.Stop> stop) {
        var code = extendedCode & 0xff;
        var message = code == 0 || code >= NAMES.size() ? text : "[SQLITE_" + name(extendedCode) + "] " + text;
        if (code == INTERRUPT) return interrupted(message, stop);
        var state = state(text, extendedCode);
        return switch (state.substring(0, 2)) {
            case "22" -> new SQLDataException(message, state, code);
            case "23" -> new SQLIntegrityConstraintViolationException(message, state, code);
            case "42" -> new SQLSyntaxErrorException(message, state, code);
            case "55" -> new SQLTransientException(message, state, code);
            case "HY" -> new SQLException(message, state, code);
            default -> new SQLNonTransientException(message, state, code);
        };
    }

    private static String name(int extendedCode) {
        var detail = extendedCode >> 8;
        var known = (extendedCode & 0xff) == CONSTRAINT && detail >= 1 && detail <= CONSTRAINTS.size();
        return NAMES.get(extendedCode & 0xff) + (known ? "_" + CONSTRAINTS.get(detail - 1) : "");
    }

    private static String state(String text, int extendedCode) {
        if ((extendedCode & 0xff) >= NAMES.size()) return "HY000";
        return switch (name(extendedCode)) {
            case "CONSTRAINT_UNIQUE", "CONSTRAINT_PRIMARYKEY", "CONSTRAINT_ROWID" -> "23505";
            case "CONSTRAINT_NOTNULL" -> "23502";
            case "CONSTRAINT_FOREIGNKEY" -> "23503";
            case "CONSTRAINT_CHECK" -> "23514";
            case "CONSTRAINT_DATATYPE", "MISMATCH" -> "22005";
            case "TOOBIG" -> "22001";
            case "RANGE" -> "07009";
            case "READONLY" -> "25006";
            case "PERM", "AUTH" -> "42501";
            case "BUSY", "LOCKED" -> "55006";
            case "NOMEM" -> "53200";
            case "FULL" -> "53100";
            case "ERROR" ->
                BY_TEXT.stream()
                        .filter(known -> known.getKey().matcher(text).lookingAt())
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("42000");
            default -> {
                if ((extendedCode & 0xff) != CONSTRAINT) yield "HY000";
                // ON DELETE RESTRICT is reported as a trigger.
                yield text.startsWith("FOREIGN KEY constraint failed") ? "23503" : "23000";
            }
        };
    }

    private static SQLException interrupted(String message, Optional<Limits.Stop> stop) {
        return stop.map(ours -> stopped(ours, ours.text() + ": " + message))
                .orElseGet(() -> new SQLException(message, "57014", INTERRUPT));
    }

    /// A call that has ended early and has written nothing.
    public static SQLException stopped(Limits.Stop stop, String message) {
        return switch (stop) {
            case CLOSED -> new SQLNonTransientConnectionException(message, "08003");
            case NETWORK_TIMEOUT -> new SQLTimeoutException(message, "08006");
            case QUERY_TIMEOUT -> new SQLTimeoutException(message, "57014", INTERRUPT);
            case CANCELLED, INTERRUPTED -> new SQLException(message, "57014", INTERRUPT);
        };
    }

    /// A call that a node has refused for good.
    ///
    /// @param code the node's name for the failure
    /// @return empty if the code has no state of its own
    public static Optional<SQLException> refused(String code, String text, int sqliteCode, Optional<Limits.Stop> stop) {
        return Optional.ofNullable(
                switch (code) {
                    case "stopped" -> interrupted(text, stop);
                    case "failed" -> ofStatement(text, sqliteCode, stop);
                    case "conflict" -> new SQLTransactionRollbackException(text, "40001", 0);
                    case "lost" -> new LostException(text, null);
                    case "busy" ->
                        stop.map(ours -> stopped(ours, ours.text() + ": " + text))
                                .orElseGet(() -> new SQLTransientException(text, "55006"));
                    case "refused" -> new SQLFeatureNotSupportedException(text, "0A000");
                    case "too_large" -> new SQLNonTransientException(text, "54000");
                    default -> null;
                });
    }

    /// A write whose outcome nobody knows. The error is not transient, so that no framework repeats the write.
    public static SQLException unknown(@Nullable String reason, @Nullable Throwable cause) {
        return new SQLNonTransientConnectionException(
                "the write may or may not have been carried out; check the data before you run it again: " + reason,
                "08007",
                cause);
    }
}
