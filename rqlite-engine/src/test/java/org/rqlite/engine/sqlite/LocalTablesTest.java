// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.log.EntryCodec;

/// No write reads a table that SQLite fills from the connection or the file of one node (I2).
class LocalTablesTest {
    /// Their rows follow from the schema, the header or the replicated settings, in an order that a restart keeps.
    private static final Set<String> SAME_EVERYWHERE = words("""
            application_id encoding foreign_key_list foreign_keys index_info index_list index_xinfo recursive_triggers
            table_info table_xinfo user_version""");

    private static final Set<String> LOCAL = words("""
            analysis_limit auto_vacuum automatic_index busy_timeout cache_size cache_spill cell_size_check
            checkpoint_fullfsync collation_list compile_options count_changes data_version database_list
            default_cache_size defer_foreign_keys empty_result_callbacks foreign_key_check freelist_count
            full_column_names fullfsync function_list hard_heap_limit ignore_check_constraints integrity_check
            journal_mode journal_size_limit legacy_alter_table locking_mode max_page_count module_list optimize
            page_count page_size pragma_list query_only quick_check read_uncommitted reverse_unordered_selects
            schema_version secure_delete short_column_names soft_heap_limit synchronous table_list temp_store threads
            trusted_schema writable_schema""");

    @TempDir
    Path folder;

    private TestEngine engine;

    @BeforeEach
    void open() {
        engine = TestEngine.atLevel(3, folder);
        engine.execute("PRAGMA foreign_keys = ON", "CREATE TABLE t(a)");
        engine.engine.raise(EntryCodec.VERSION);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    /// If a new SQLite fails this test, decide to which list each new name belongs.
    @Test
    void everyPragmaFunctionAndModuleIsClassified() {
        var modules = engine.rows("SELECT name FROM pragma_module_list WHERE name NOT LIKE 'pragma%'");
        var functions = new TreeSet<>(engine.rows("SELECT name FROM pragma_pragma_list"));
        functions.removeIf(
                name -> engine.query("EXPLAIN SELECT * FROM pragma_" + name).getFirst() instanceof Failed);

        var classified = new TreeSet<>(LOCAL);
        classified.addAll(SAME_EVERYWHERE);
        assertThat(functions).containsExactlyElementsOf(classified);
        // dbstat is local; VirtualTableStateTest covers those that keep state; the others compute from their input
        assertThat(modules)
                .containsExactlyInAnyOrderElementsOf(
                        words("dbstat fts3 fts4 fts5 rtree rtree_i32 fts3tokenize fts4aux fts5vocab"));
    }

    @Test
    void aLocalPragmaFunctionIsRefusedByTheGateAndBehindAView() {
        for (var name : LOCAL) {
            var table = "pragma_" + name;
            assertThatThrownBy(() -> pass("INSERT INTO t SELECT 1 FROM " + table), name)
                    .isInstanceOf(RefusedException.class);

            engine.execute("DROP VIEW IF EXISTS v", "CREATE VIEW v AS SELECT 1 FROM " + table);
            assertThat(error(engine.execute("INSERT INTO t SELECT * FROM v"))).contains(table);
        }
        assertThat(engine.rows("SELECT * FROM t")).isEmpty();
    }

    @Test
    void theOtherPragmaFunctionsGiveTheSameAfterARestart() throws Exception {
        engine.execute(
                "CREATE TABLE p(a UNIQUE ON CONFLICT REPLACE, b UNIQUE, c REFERENCES t, d REFERENCES p(b))",
                "CREATE INDEX z ON p(c); CREATE INDEX y ON p(d); CREATE INDEX x ON p(c, d); DROP INDEX y",
                "BEGIN; DROP INDEX z; CREATE INDEX w ON p(a); ROLLBACK; CREATE INDEX y ON p(d, a)",
                "PRAGMA user_version = 7");
        var reads = new ArrayList<String>();
        for (var name : SAME_EVERYWHERE) {
            var argument = name.matches("index_x?info") ? "('x')" : name.matches(".*(list|info)") ? "('p')" : "";
            var sql = "CREATE TABLE copy AS SELECT * FROM pragma_" + name + argument;
            pass(sql);
            reads.addAll(List.of(sql, "SELECT * FROM copy", "DROP TABLE copy"));
        }
        var before = engine.request(reads.toArray(String[]::new));

        engine = TestEngine.restarted(engine, folder);

        assertThat(before).noneMatch(Failed.class::isInstance);
        assertThat(engine.request(reads.toArray(String[]::new)))
                .filteredOn(StatementResult.Selected.class::isInstance)
                .isEqualTo(before.stream()
                        .filter(StatementResult.Selected.class::isInstance)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE copy AS SELECT * FROM names",
                "CREATE VIEW outer_view AS SELECT * FROM names; INSERT INTO t SELECT * FROM outer_view",
                "CREATE TEMP VIEW v AS SELECT file FROM 'PRAGMA_database_list'; INSERT INTO t SELECT * FROM v",
                "CREATE TRIGGER g AFTER INSERT ON t BEGIN INSERT INTO t SELECT * FROM names; END; INSERT INTO t VALUES(1)",
                "CREATE TABLE p(id INTEGER PRIMARY KEY); CREATE TABLE c(p REFERENCES p ON DELETE CASCADE);"
                        + " CREATE TRIGGER g AFTER DELETE ON c BEGIN INSERT INTO t SELECT * FROM names; END;"
                        + " INSERT INTO p VALUES(1); INSERT INTO c VALUES(1); DROP TABLE p",
                "BEGIN; DROP VIEW names; DELETE FROM t; ROLLBACK; INSERT INTO t SELECT * FROM names",
                "CREATE VIRTUAL TABLE pages USING /* */ 'dbstat'; INSERT INTO t SELECT pageno FROM pages",
                "CREATE TABLE dbstat(a); INSERT INTO t SELECT pageno FROM temp.dbstat",
                "CREATE VIRTUAL TABLE f USING fts4(name, content=pragma_table_list); INSERT INTO f(f) VALUES('rebuild')",
                "CREATE VIRTUAL TABLE f USING fts5(name, content = 'names', content_rowid = name);"
                        + " CREATE VIRTUAL TABLE e USING fts5(name, content = f); INSERT INTO t SELECT name FROM e"
            })
    void noDetourLeadsToALocalTable(String sql) {
        engine.execute("CREATE VIEW names AS SELECT name FROM pragma_table_list");

        assertThat(error(engine.execute(sql))).contains("differs from node to node");
        assertThat(engine.rows("SELECT * FROM t")).isEmpty();
    }

    @Test
    void aViewOfALocalTableCanBeCreatedAndReadAndHindersNoOtherWrite() {
        var view = "CREATE VIEW names AS SELECT name FROM pragma_table_list";
        pass(view);

        assertThat(engine.request(
                        view,
                        "CREATE VIRTUAL TABLE pages USING dbstat",
                        "CREATE VIRTUAL TABLE f USING fts5(a, content = t)",
                        "CREATE TABLE pragma_page_count(names)",
                        "INSERT INTO t SELECT value FROM json_each('[1]') UNION SELECT names FROM pragma_page_count",
                        "INSERT INTO f(f) VALUES('rebuild')",
                        "SELECT * FROM names, pages",
                        "DROP TABLE pages"))
                .noneMatch(Failed.class::isInstance);
    }

    /// It analyzes the tables that this connection happens to have queried.
    @Test
    void aReadInTheLogCannotRunPragmaOptimize() {
        engine.execute("CREATE INDEX i ON t(a)", "INSERT INTO t VALUES(1)", "SELECT * FROM t WHERE a = 1");

        assertThat(error(engine.request("SELECT * FROM pragma_optimize"))).contains("use PRAGMA optimize");
        assertThat(engine.rows("SELECT name FROM sqlite_schema")).containsExactly("t", "i");
    }

    @Test
    void entriesOfEarlierLevelsKeepTheirEffectS5(@TempDir Path other) {
        try (var earlier = TestEngine.atLevel(3, other)) {
            earlier.execute("CREATE TABLE t AS SELECT name FROM pragma_table_list");

            assertThat(earlier.rows("SELECT * FROM t")).contains("sqlite_schema");
        }
    }

    private void pass(String sql) {
        var policy = ReadPolicy.of(ConsistencyLevel.WEAK);
        engine.engine
                .gate()
                .check(new Request(
                        Request.Kind.EXECUTE,
                        List.of(Statement.of(sql)),
                        false,
                        policy,
                        Duration.ZERO,
                        Duration.ofSeconds(1)));
    }

    private static String error(List<StatementResult> results) {
        return results.getLast() instanceof Failed failed ? failed.message() : "no error: " + results;
    }

    private static Set<String> words(String text) {
        return new TreeSet<>(List.of(text.split("\\s+", -1)));
    }
}
