// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.rqlite.engine.sql.LocalNames;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlScript;
import org.rqlite.engine.sql.SqlStatement;

/// What the schema says about how requests must be applied. Read anew after the schema may have changed.
/// Apply thread only.
final class SchemaFacts {
    /// Functions that look at the connection's counters.
    static final Set<String> COUNTER_FUNCTIONS = Set.of("last_insert_rowid", "changes");

    static final String SHADOW_SUFFIX = "_(config|content|data|docsize|idx|node|parent|rowid|segdir|segments|stat)\\b";
    private static final Pattern FTS3 = Pattern.compile("(?i)fts[34]");
    private static final Pattern AS = Pattern.compile("(?i)\\bAS\\b"); // of a view or a generated column
    private static final int SCRIPTS_MAX = 10_000;

    private final StatementCache statements;
    private final Map<String, SqlScript> scripts = new LinkedHashMap<>(); // by the text in the schema
    private final AtomicLong version = new AtomicLong();
    private boolean stale = true;
    private boolean deferredConstraints;
    private final List<VirtualTable> virtualTables = new ArrayList<>();
    private final Set<String> localNames = new HashSet<>(); // never shrinks: a rollback brings a view back unnoticed

    private Optional<Pattern> shadowNames = Optional.empty();
    private boolean shadowTriggers;
    private boolean triggers;
    private boolean counters;
    private boolean statistics;
    private boolean samples;
    private boolean sequences;
    private boolean enlarging;
    private final Set<String> computingNames = new HashSet<>();
    private ComputingSchema computing = new ComputingSchema(Set.of(), Set.of(), false);
    private boolean pages;
    private boolean indexedLike;
    private boolean doubtfulLike;
    private boolean fts3;
    private Set<String> indexedTimeFunctions = Set.of();
    private Map<String, TimedTable> timedTables = Map.of();

    /// A table some index or generated column of which calls a function of time.
    ///
    /// @param hasRowid false for one `WITHOUT ROWID`
    /// @param calls as they stand in the schema, such as `date(ts)`
    record TimedTable(boolean hasRowid, Set<String> calls) {}

    /// @param schema `main` or `temp`
    record VirtualTable(String schema, String name, String definition) {}

    SchemaFacts(StatementCache statements) {
        this.statements = statements;
    }

    /// Tells that the schema may have changed, also back.
    void invalidate() {
        stale = true;
        version.incrementAndGet();
    }

    /// A number that rises whenever the schema or its statistics may have changed. Any thread.
    long version() {
        return version.get();
    }

    /// Whether a constraint is checked only when a transaction commits.
    boolean deferredConstraints() {
        refresh();
        return deferredConstraints;
    }

    /// Whether there is a virtual table: full-text search keeps changes in memory until a transaction
    /// ends, so what it then writes depends on how requests are grouped.
    boolean virtualTables() {
        refresh();
        return !virtualTables.isEmpty();
    }

    boolean isVirtual(String table) {
        refresh();
        return virtualTables.stream().anyMatch(virtual -> virtual.name().equalsIgnoreCase(table));
    }

    List<VirtualTable> virtualTableList() {
        refresh();
        return List.copyOf(virtualTables);
    }

    /// The [LocalNames] that occur in the schema, or once did.
    Set<String> localNames() {
        refresh();
        return localNames;
    }

    /// Whether a text, or a trigger that it may fire, names a table in which a virtual table stores its data.
    boolean mayTouchShadowTable(String sql) {
        refresh();
        return shadowTriggers || namesShadowTable(sql);
    }

    private boolean namesShadowTable(String sql) {
        return shadowNames.isPresent() && shadowNames.get().matcher(sql).find();
    }

    /// Whether a trigger or a virtual table inserts rows of its own when a client inserts one.
    boolean insertsOfTheirOwn() {
        refresh();
        return triggers || !virtualTables.isEmpty();
    }

    /// Whether a trigger or view looks at the connection's counters.
    boolean readsCounters() {
        refresh();
        return counters;
    }

    /// Whether there is a table `dbstat`, which hides SQLite's own.
    boolean hidesPages() {
        refresh();
        return pages;
    }

    /// Whether an index or a generated column uses `LIKE`; see [LikeSetting].
    boolean indexesLike() {
        refresh();
        return indexedLike;
    }

    /// Functions of time that indexes and generated columns call.
    Set<String> indexedTimeFunctions() {
        refresh();
        return indexedTimeFunctions;
    }

    /// Whether a table has, or once had, `AUTOINCREMENT`.
    boolean hasSequences() {
        refresh();
        return sequences;
    }

    /// The views, triggers and columns that may compute much more than the text of a statement shows.
    ComputingSchema computing() {
        refresh();
        return computing;
    }

    /// Whether an index or a generated column may use `LIKE`; this misses no form of the operator.
    boolean mayIndexLike() {
        refresh();
        return doubtfulLike;
    }

    /// Whether a table may be one of FTS3 or FTS4.
    boolean hasFts3() {
        refresh();
        return fts3;
    }

    /// Whether the planner has statistics.
    boolean hasStatistics() {
        refresh();
        return statistics;
    }

    /// Whether it has samples of values, too.
    boolean hasSamples() {
        refresh();
        return samples;
    }

    /// The tables whose indexes and generated columns call functions of time, by name.
    Map<String, TimedTable> timedTables() {
        refresh();
        return timedTables;
    }

    /// The same as it was when somebody asked last: for each row that changes, when nothing may be read.
    Map<String, TimedTable> knownTimedTables() {
        return timedTables;
    }

    private void refresh() {
        if (!stale) return;
        forget();
        var indexed = new HashSet<String>();
        var calls = new HashMap<String, Set<String>>();
        var sql = "SELECT sql, type = 'trigger', tbl_name FROM main.sqlite_schema WHERE sql IS NOT NULL";
        var statement = statements.take(sql);
        try {
            for (var row = statement.execute(SqliteStatement.NO_VALUES); row; row = statement.step()) {
                triggers |= statement.columnLong(1) != 0;
                var table = Texts.fromUtf8(statement.columnBytes(2));
                statistics |= table.equals("sqlite_stat1");
                samples |= table.equals("sqlite_stat4");
                sequences |= table.equals("sqlite_sequence");
                pages |= table.equalsIgnoreCase("dbstat");
                var timed = add("main", table, Texts.fromUtf8(statement.columnBytes(0)), indexed);
                if (!timed.isEmpty())
                    calls.computeIfAbsent(table, _ -> new HashSet<>()).addAll(timed);
            }
        } finally {
            statements.give(sql, statement);
        }
        readTemporary();
        readComputing();
        fts3 = virtualTables.stream()
                .anyMatch(table -> FTS3.matcher(table.definition()).find());
        readShadowNames();
        indexedTimeFunctions = Set.copyOf(indexed);
        var tables = new HashMap<String, TimedTable>();
        calls.forEach((table, texts) -> tables.put(table, new TimedTable(hasRowid(table), Set.copyOf(texts))));
        timedTables = Map.copyOf(tables);
        stale = false;
    }

    private void forget() {
        virtualTables.clear();
        computingNames.clear();
        deferredConstraints = false;
        enlarging = false;
        triggers = false;
        counters = false;
        statistics = false;
        samples = false;
        sequences = false;
        pages = false;
        indexedLike = false;
        doubtfulLike = false;
    }

    // of the request that runs; its indexes are gone before a time in them could grow old
    private void readTemporary() {
        var sql = "SELECT sql, type = 'trigger', tbl_name FROM temp.sqlite_schema WHERE name <> 'rqlite_counters'"
                + " AND sql IS NOT NULL AND name NOT GLOB '" + SchemaText.CAPTURE_PREFIX + "*'";
        var statement = statements.take(sql);
        try {
            for (var row = statement.execute(SqliteStatement.NO_VALUES); row; row = statement.step()) {
                triggers |= statement.columnLong(1) != 0;
                var table = Texts.fromUtf8(statement.columnBytes(2));
                pages |= table.equalsIgnoreCase("dbstat");
                var _ = add("temp", table, Texts.fromUtf8(statement.columnBytes(0)), new HashSet<>());
            }
        } finally {
            statements.give(sql, statement);
        }
    }

    private void readComputing() {
        var contents = new HashSet<String>();
        for (var table : virtualTables) {
            var content = LocalNames.content(table.definition())
                    .filter(name -> computingNames.contains(afterQuotes(name).toLowerCase(Locale.ROOT)));
            if (content.isEmpty()) continue;
            contents.add(content.get());
            computingNames.add(afterQuotes(table.name()).toLowerCase(Locale.ROOT));
        }
        computing = new ComputingSchema(computingNames, contents, enlarging || (triggers && !computingNames.isEmpty()));
    }

    private void readShadowNames() {
        shadowNames = virtualTables.stream()
                .map(table -> afterQuotes(table.name()))
                .map(Pattern::quote)
                .reduce((some, next) -> some + "|" + next)
                .map(names -> Pattern.compile("(" + names + ")" + SHADOW_SUFFIX, Pattern.CASE_INSENSITIVE));
        shadowTriggers = false;
        if (!triggers || virtualTables.isEmpty()) return;
        var sql = "SELECT sql FROM main.sqlite_schema WHERE type = 'trigger'";
        var statement = statements.take(sql);
        try {
            for (var row = statement.execute(SqliteStatement.NO_VALUES); row; row = statement.step())
                shadowTriggers |= namesShadowTable(Texts.fromUtf8(statement.columnBytes(0)));
        } finally {
            statements.give(sql, statement);
        }
    }

    /// The part of a name that stands unchanged in SQL, where a quote may be doubled.
    private static String afterQuotes(String name) {
        return name.replaceFirst("(?s).*[\"'`]", "");
    }

    private boolean hasRowid(String table) {
        // no table of the user's can hide the function in a schema that does not exist
        var sql = "SELECT wr FROM rqlite_none.pragma_table_list WHERE schema = 'main' AND name = ?";
        var statement = statements.take(sql);
        try {
            return !statement.execute(new Object[] {table}) || statement.columnLong(0) == 0;
        } finally {
            statements.give(sql, statement);
        }
    }

    /// @return the calls of functions of time that this text indexes
    private Set<String> add(String schema, String table, String text, Set<String> indexed) {
        if (scripts.size() >= SCRIPTS_MAX) scripts.clear();
        var script = scripts.computeIfAbsent(text, SqlScript::split);
        var calls = new HashSet<String>();
        for (var statement : script.statements()) {
            deferredConstraints |= statement.features().contains(SqlStatement.Feature.DEFERRED);
            if (statement.features().contains(SqlStatement.Feature.VIRTUAL))
                virtualTables.add(new VirtualTable(schema, table, text));
            if (statement.features().contains(SqlStatement.Feature.NAMES_LOCAL_TABLE))
                localNames.addAll(LocalNames.in(text));
            var enlarges = statement.features().contains(SqlStatement.Feature.ENLARGES);
            enlarging |= enlarges;
            if (enlarges || AS.matcher(text).find())
                computingNames.add(afterQuotes(table).toLowerCase(Locale.ROOT));
            doubtfulLike |= statement.features().contains(SqlStatement.Feature.MAY_INDEX_LIKE);
            indexedLike |= statement.features().contains(SqlStatement.Feature.INDEXES_LIKE);
            counters |= statement.calls().stream().anyMatch(COUNTER_FUNCTIONS::contains);
            indexed.addAll(statement.indexedTimeFunctions());
            calls.addAll(statement.indexedTimeCalls());
        }
        return calls;
    }
}
