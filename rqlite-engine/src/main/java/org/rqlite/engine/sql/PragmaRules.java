// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.rqlite.engine.sql.SqlStatement.Pragma;

/// Which settings may be read and which may be changed: by name, since a pattern over the text is easily
/// evaded.
///
/// Any other changes nothing here, as SQLite does with names that it does not know: it tunes a
/// connection that the node tunes itself.
final class PragmaRules {
    /// A setting that SQLite does not know: it does nothing and has no columns.
    private static final String NOTHING = "PRAGMA rqlite_nothing";

    // only read, whatever their argument
    private static final Set<String> QUERIES = Set.of(
            "collation_list",
            "compile_options",
            "database_list",
            "foreign_key_check",
            "foreign_key_list",
            "function_list",
            "index_info",
            "index_list",
            "index_xinfo",
            "integrity_check",
            "module_list",
            "pragma_list",
            "quick_check",
            "table_info",
            "table_list",
            "table_xinfo");

    // only read while they have no argument
    private static final Set<String> VALUES = Set.of(
            "analysis_limit",
            "application_id",
            "auto_vacuum",
            "automatic_index",
            "busy_timeout",
            "cache_size",
            "cache_spill",
            "cell_size_check",
            "data_version",
            "defer_foreign_keys",
            "encoding",
            "foreign_keys",
            "freelist_count",
            "hard_heap_limit",
            "journal_mode",
            "journal_size_limit",
            "legacy_alter_table",
            "locking_mode",
            "max_page_count",
            "mmap_size",
            "page_count",
            "page_size",
            "query_only",
            "read_uncommitted",
            "recursive_triggers",
            "reverse_unordered_selects",
            "schema_version",
            "secure_delete",
            "soft_heap_limit",
            "synchronous",
            "temp_store",
            "threads",
            "trusted_schema",
            "user_version",
            "wal_autocheckpoint");

    // settings of the connection that are replicated (S4)
    private static final Set<String> CONNECTION_STATE =
            Set.of("foreign_keys", "recursive_triggers", "case_sensitive_like");

    // settings of the connection that the node takes back when the request ends
    private static final Set<String> FOR_THE_REQUEST =
            Set.of("defer_foreign_keys", "ignore_check_constraints", "legacy_alter_table");

    private static final Set<String> WRITES =
            Set.of("user_version", "application_id", "optimize", "incremental_vacuum");

    // refused by rqlite too, in these words
    private static final Set<String> DISALLOWED =
            Set.of("journal_mode", "query_only", "synchronous", "wal_autocheckpoint", "wal_checkpoint");

    private static final Map<String, String> INSTEAD = Map.of(
            "data_store_directory", "temporary files are in the data directory",
            "max_page_count", "start the nodes with -disk-reserve",
            "schema_version", "SQLite counts changes of the schema itself",
            "secure_delete", "VACUUM makes the file anew, without what was deleted",
            "temp_store_directory", "temporary files are in the data directory",
            "writable_schema", "use ALTER TABLE, or load the database as a file");

    // settings that SQLite answers with the value that was set, and the column's name
    private static final Map<String, String> ANSWERED = Map.of(
            "analysis_limit", "analysis_limit",
            "busy_timeout", "timeout",
            "hard_heap_limit", "hard_heap_limit",
            "journal_size_limit", "journal_size_limit",
            "locking_mode", "locking_mode",
            "mmap_size", "mmap_size",
            "secure_delete", "secure_delete",
            "soft_heap_limit", "soft_heap_limit",
            "threads", "threads");

    private static final Pattern NUMBER = Pattern.compile("[=(]\\s*(\\d{1,18})\\s*\\)?");
    // refused only when switched on
    private static final Set<String> MAY_BE_OFF = Set.of("secure_delete", "writable_schema");

    private static final Pattern OFF = Pattern.compile("[=(]\\s*['\"]?(0|off|no|false|reset)['\"]?\\s*\\)?");

    // what is left of SQLite's own
    private static final Set<String> OTHERS = Set.of(
            "checkpoint_fullfsync",
            "count_changes",
            "default_cache_size",
            "empty_result_callbacks",
            "full_column_names",
            "fullfsync",
            "lock_status",
            "short_column_names",
            "shrink_memory");

    private PragmaRules() {}

    /// Whether SQLite has such a setting.
    static boolean isKnown(String name) {
        return QUERIES.contains(name)
                || VALUES.contains(name)
                || WRITES.contains(name)
                || CONNECTION_STATE.contains(name)
                || FOR_THE_REQUEST.contains(name)
                || DISALLOWED.contains(name)
                || INSTEAD.containsKey(name)
                || OTHERS.contains(name);
    }

    /// Whether nothing is changed, neither in the database nor on the connection.
    static boolean onlyReads(Pragma pragma) {
        return plainlyReads(pragma) || tunes(pragma);
    }

    private static boolean plainlyReads(Pragma pragma) {
        return QUERIES.contains(pragma.name())
                || (VALUES.contains(pragma.name()) && pragma.argument().isEmpty());
    }

    /// Whether it would change a connection in a way that cannot matter here.
    static boolean tunes(Pragma pragma) {
        var name = pragma.name();
        return !plainlyReads(pragma)
                && !name.isEmpty()
                && !WRITES.contains(name)
                && !CONNECTION_STATE.contains(name)
                && !FOR_THE_REQUEST.contains(name)
                && !DISALLOWED.contains(name)
                && (!INSTEAD.containsKey(name) || isOff(pragma));
    }

    private static boolean isOff(Pragma pragma) {
        return MAY_BE_OFF.contains(pragma.name())
                && pragma.argument()
                        .filter(argument ->
                                OFF.matcher(argument.toLowerCase(Locale.ROOT)).matches())
                        .isPresent();
    }

    /// What to run in place of a setting that [#tunes]: it answers the same and changes nothing.
    static String answer(Pragma pragma) {
        var column = ANSWERED.get(pragma.name());
        if (column == null) return NOTHING;
        var number = NUMBER.matcher(pragma.argument().orElse(""));
        return number.matches() ? "SELECT " + number.group(1) + " AS " + column : "PRAGMA " + pragma.name();
    }

    /// Why it may not be sent.
    ///
    /// @return empty if it may
    static Optional<String> refusal(Pragma pragma) {
        if (onlyReads(pragma) || WRITES.contains(pragma.name()) || changesConnection(pragma)) return Optional.empty();
        var instead = INSTEAD.get(pragma.name());
        return Optional.of(
                instead == null ? "disallowed pragma" : "PRAGMA " + pragma.name() + " is not supported: " + instead);
    }

    /// Whether every release of feature level 1 lets it pass.
    static boolean atFirstLevel(Pragma pragma) {
        return pragma.name().equals("cache_size") || (!tunes(pragma) && !lastsForRequest(pragma));
    }

    /// Whether it changes how later statements on the same connection run, in later requests too.
    static boolean changesConnectionState(Pragma pragma) {
        return CONNECTION_STATE.contains(pragma.name()) && pragma.argument().isPresent();
    }

    /// Whether it changes how later statements of the same request run, and no others.
    static boolean lastsForRequest(Pragma pragma) {
        return FOR_THE_REQUEST.contains(pragma.name()) && pragma.argument().isPresent();
    }

    private static boolean changesConnection(Pragma pragma) {
        return changesConnectionState(pragma) || lastsForRequest(pragma);
    }
}
