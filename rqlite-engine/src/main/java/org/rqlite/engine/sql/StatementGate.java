// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Locale;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// Refuses what may never run: what reaches out of the database, what would let nodes differ, and
/// settings that the store relies on. Looks at tokens before SQLite sees the text. Any thread may call.
public final class StatementGate {
    private static final String CHANGES =
            "changes() tells only of statements of the same request: send the one that it is to tell of together with it";
    private static final String UNTIL_UPGRADED = " before all nodes of the cluster have this version";
    static final int TUNING = 2; // the feature level from which on more may enter the log

    private final ScriptCache scripts;
    private final IntSupplier level;

    /// A gate that remembers what it has read.
    ///
    /// @param scripts shared with whoever runs the statements
    /// @param level feature level of the cluster (S5); asked by any thread
    public StatementGate(ScriptCache scripts, IntSupplier level) {
        this.scripts = scripts;
        this.level = level;
    }

    /// Lets a request pass or refuses it as a whole.
    ///
    /// @param request any request
    /// @throws RefusedException if one of its statements may never run; nothing was run
    public void check(Request request) {
        var changed = false;
        var inTransaction = request.call().isPresent();
        for (var statement : request.statements()) {
            if (inTransaction) changed = false; // each text begins anew there
            var sql = statement.sql();
            if (sql.indexOf('\0') >= 0) throw new RefusedException("SQL text holds the character U+0000");
            for (var piece : scripts.script(sql).statements()) {
                refusal(piece, request.kind(), level.getAsInt()).ifPresent(reason -> {
                    throw new RefusedException(reason);
                });
                if (inTransaction) checkInTransaction(piece);
                var changes = piece.verb().changesRows() && request.kind() != Request.Kind.QUERY;
                if ((changes || request.exact().isPresent())
                        && !changed
                        && piece.calls().contains("changes")) throw new RefusedException(CHANGES);
                changed |= changes;
            }
        }
    }

    /// Refuses what would end a transaction of several calls, or could not be rolled back with it (T6).
    private static void checkInTransaction(SqlStatement statement) {
        var verb = statement.verb();
        var ofSavepoint = verb == Verb.SAVEPOINT
                || verb == Verb.RELEASE
                || statement.features().contains(Feature.TO_SAVEPOINT);
        if (verb.controlsTransaction() && !ofSavepoint) {
            throw new RefusedException(
                    verb + " is not allowed within a transaction: use the client's own commit or rollback");
        }
        if (ofSavepoint && statement.text().toLowerCase(Locale.ROOT).contains("rqlite_")) {
            throw new RefusedException("the name of a savepoint must not contain rqlite_");
        }
        if (verb == Verb.VACUUM || statement.changesConnectionState()) {
            var name =
                    statement.pragma().map(pragma -> "PRAGMA " + pragma.name()).orElse("VACUUM");
            throw new RefusedException(name + " is not allowed within a transaction: send it before or afterwards");
        }
    }

    /// Why a statement may not be run.
    ///
    /// @param level feature level of the cluster
    static Optional<String> refusal(SqlStatement statement, Request.Kind kind, int level) {
        var pragma = statement.pragma();
        if (pragma.isPresent()) {
            var refusal = PragmaRules.refusal(pragma.get());
            if (refusal.isPresent()) return refusal;
            if (!PragmaRules.atFirstLevel(pragma.get()) && kind != Request.Kind.QUERY && level < TUNING)
                return Optional.of("PRAGMA " + pragma.get().name() + " is not supported" + UNTIL_UPGRADED);
        }
        if (statement.verb() == Verb.ATTACH || statement.verb() == Verb.DETACH) {
            return Optional.of("ATTACH and DETACH are not supported: a node serves one database");
        }
        // a query that would write is told so by its own result
        if (kind == Request.Kind.QUERY
                || statement.readOnly()
                || statement.features().isEmpty()) {
            return Optional.empty();
        }
        return statement.features().stream()
                .sorted()
                .flatMap(feature -> refusal(feature, level).stream())
                .findFirst();
    }

    private static Optional<String> refusal(Feature feature, int level) {
        return switch (feature) {
            case TEMPORARY -> untilUpgraded(level, "temporary tables are not supported");
            case READS_PAGES -> untilUpgraded(level, "a table named dbstat is not supported");
            case NAMES_OURS -> Optional.of("the name rqlite_counters is reserved");
            case INTO -> Optional.of("VACUUM INTO is not supported: ask for a backup instead");
            case WRITES_STATISTICS -> Optional.of("writing to sqlite_stat tables is not supported: use ANALYZE");
            case READS_NODE ->
                Optional.of("pragma functions are not supported in writes: they differ from node to node;"
                        + " read sqlite_schema instead, or query the value first and pass it as a parameter");
            case INDEXES_NOW ->
                Optional.of("non-deterministic use of the current time in an index or generated column");
            case INDEXES_TIME_ZONE ->
                Optional.of(
                        "localtime and utc are not supported in an index or generated column: they depend on the machine");
            case INDEXES_MATHEMATICS ->
                Optional.of(
                        "exp(), ln(), sin() and the like are not supported in an index or generated column: another SQLite gives other last digits and would miss rows; keep the value in a column of its own");
            case CHECKS_INTEGRITY,
                    DEFERRED,
                    ENLARGES,
                    SKIPS_ROWS,
                    INDEXES_LIKE,
                    MAY_INDEX_LIKE,
                    NAMES_LOCAL_TABLE,
                    NAMES_CAPTURE,
                    DISTURBS_CAPTURE,
                    REPLACES,
                    VIRTUAL,
                    TO_SAVEPOINT -> Optional.empty();
        };
    }

    private static Optional<String> untilUpgraded(int level, String reason) {
        return level < TUNING ? Optional.of(reason + UNTIL_UPGRADED) : Optional.empty();
    }
}
