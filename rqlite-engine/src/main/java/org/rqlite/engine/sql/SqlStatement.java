// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One SQL statement and what its tokens tell about it.
///
/// @param text from its first token to its last, without the semicolon; if it answers rows, with the comment
///     that follows; of a `PRAGMA` that only tunes a connection, what answers the same and changes nothing
/// @param verb what it does; `SELECT` for an `EXPLAIN` of anything but a `PRAGMA`
/// @param returning whether a row change answers rows
/// @param parameterCount number of values it takes, as SQLite counts them
/// @param namedParameters indexes of the named places for values, from 1 on, by name with its prefix (`:a`)
/// @param calls names of the functions called, and the keywords for the current time, in lower case
/// @param indexedTimeFunctions functions of time that an index or a generated column calls
/// @param indexedTimeCalls these calls as they stand, such as `date(ts)`
/// @param pragma the setting that a `PRAGMA` names
/// @param features what else matters for where it may run
/// @param rebuild what it writes anew as a whole
/// @param target the only table that it touches, if it is a row change of a simple form
public record SqlStatement(
        String text,
        Verb verb,
        boolean returning,
        int parameterCount,
        Map<String, Integer> namedParameters,
        Set<String> calls,
        Set<String> indexedTimeFunctions,
        Set<String> indexedTimeCalls,
        Optional<Pragma> pragma,
        Set<Feature> features,
        Optional<Rebuild> rebuild,
        Optional<Target> target) {
    /// Traits that decide where a statement may run.
    public enum Feature {
        /// Makes a temporary object, which lives as long as its request.
        TEMPORARY,
        /// Writes to a copy of the database: `VACUUM INTO`.
        INTO,
        /// Writes the planner's statistics by hand.
        WRITES_STATISTICS,
        /// Reads what differs from node to node, such as `pragma_database_list`.
        READS_NODE,
        /// Reads the table `dbstat`: that of the database if it has one, else how this node has stored
        /// it.
        READS_PAGES,
        /// Contains one of the [LocalNames], though perhaps as the name of something else.
        NAMES_LOCAL_TABLE,
        /// Names a table that the store keeps for itself.
        NAMES_OURS,
        /// Names an object of capture.
        NAMES_CAPTURE,
        /// Makes a temporary trigger, or names the schema of temporary objects.
        DISTURBS_CAPTURE,
        /// Resolves conflicts by `REPLACE`, or defines something that does.
        REPLACES,
        /// Goes back to a savepoint: `ROLLBACK TO`.
        TO_SAVEPOINT,
        /// Makes a virtual table, which may keep changes in memory until a transaction ends.
        VIRTUAL,
        /// May compute much more than the values that it is given, as `zeroblob(n)` does.
        ENLARGES,
        /// Lists several rows, of which a conflict may leave some out.
        SKIPS_ROWS,
        /// Runs `integrity_check` or `quick_check`, as a `PRAGMA` or as a table-valued function.
        CHECKS_INTEGRITY,
        /// Declares something `DEFERRED`.
        DEFERRED,
        /// Puts the current time into an index or a generated column.
        INDEXES_NOW,
        /// Puts a time by the machine's time zone there.
        INDEXES_TIME_ZONE,
        /// Puts the result of `LIKE` there, which depends on a setting.
        INDEXES_LIKE,
        /// May do so; from feature level 5 on this is what counts.
        MAY_INDEX_LIKE,
        /// Puts numbers there whose last digits depend on the C library.
        INDEXES_MATHEMATICS
    }

    /// A setting as a statement names it.
    ///
    /// @param name in lower case, without a schema
    /// @param argument what follows `=` or stands in parentheses
    public record Pragma(String name, Optional<String> argument) {}

    /// Copies the collections.
    public SqlStatement {
        namedParameters = Map.copyOf(namedParameters);
        calls = Set.copyOf(calls);
        indexedTimeFunctions = Set.copyOf(indexedTimeFunctions);
        indexedTimeCalls = Set.copyOf(indexedTimeCalls);
        features = Set.copyOf(features);
    }

    /// Whether it answers rows and changes nothing, whatever the database holds.
    ///
    /// @return what SQLite's `sqlite3_stmt_readonly` says, but false for transaction control and for every
    ///     setting that is not merely read
    public boolean readOnly() {
        return pragma.map(PragmaRules::onlyReads).orElse(verb.reads());
    }

    /// Whether it must run outside a transaction that others share.
    ///
    /// @return true for transaction control, `PRAGMA`, `VACUUM` and whatever declares deferred constraints
    public boolean isolated() {
        return verb.controlsTransaction()
                || verb == Verb.PRAGMA
                || verb == Verb.VACUUM
                || verb == Verb.ATTACH
                || verb == Verb.DETACH
                || features.contains(Feature.TEMPORARY)
                || features.contains(Feature.DEFERRED)
                || features.contains(Feature.VIRTUAL);
    }

    /// Whether it commits or rolls back a whole transaction.
    public boolean endsTransaction() {
        return verb == Verb.COMMIT
                || verb == Verb.END
                || (verb == Verb.ROLLBACK && !features.contains(Feature.TO_SAVEPOINT));
    }

    /// Whether it changes how later statements of the same request run, and no others.
    ///
    /// @return true for a `PRAGMA` such as `defer_foreign_keys`
    public boolean lastsForRequest() {
        return pragma.map(PragmaRules::lastsForRequest).orElse(false);
    }

    /// Whether it changes how later statements on the same connection run (S4).
    ///
    /// @return true for a `PRAGMA` that sets part of the connection's state
    public boolean changesConnectionState() {
        return pragma.map(PragmaRules::changesConnectionState).orElse(false);
    }
}
