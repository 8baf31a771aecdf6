// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.testkit.TestExtensions;

class ExtensionsTest {
    @TempDir
    Path folder;

    private Extensions extensions;
    private ExtensionSet all;
    private TestEngine db;

    @BeforeEach
    void open() throws Exception {
        extensions =
                Extensions.load(List.of(TestExtensions.tiny(folder.resolve("tiny.so"), 1), TestExtensions.vectors()));
        all = new ExtensionSet(extensions.installed(), List.of());
        db = TestEngine.with(extensions.with(all), folder);
    }

    @AfterEach
    void close() {
        if (db != null) db.close(); // else a prerequisite is missing
    }

    /// Data directories hold these hashes, and a node that computes others does not start on them.
    @Test
    void theHashesNeverChange() {
        assertThat(extensions.installed()).containsExactly("tiny@1828afacc5cb", "vec0@07b8eece5fb3");
    }

    @Test
    void loadingMakesNoTableAndSqlStillCannotLoad() {
        assertThat(db.rows("SELECT name FROM sqlite_schema")).isEmpty();
        assertThat(failure("SELECT load_extension('x')")).isEqualTo("not authorized");
        assertThat(db.query("SELECT load_extension('x')")).containsExactly(TestEngine.failed(1, "not authorized"));
    }

    @ParameterizedTest
    @CsvSource({"unflagged, unflagged(2)", "seven, seven(1)", "files, count(*) FROM files", "vec_debug, vec_debug()"})
    void whatMayDifferIsForReadsUntilItIsAllowedE2(String name, String select) throws IOException {
        var read = db.rows("SELECT " + select);
        assertThat(failure("CREATE TABLE t AS SELECT " + select)).endsWith("-extensions-allow=" + name);

        assertThat(change(new ExtensionSet(all.extensions(), List.of(name)))).isEmpty();

        run("CREATE TABLE t AS SELECT " + select);
        assertThat(db.rows("SELECT * FROM t")).isEqualTo(read);
    }

    @Test
    void theWriterAcceptsNoSchemaThatReadersCannotRead() {
        assertThat(failure("CREATE TABLE t(x CHECK(process()))")).contains("unsafe use");
        assertThat(failure("CREATE TABLE t(x CHECK(seven(x)))")).contains("unsafe use");
        run("CREATE TABLE t(x)", "CREATE INDEX i ON t(date(x))", "INSERT INTO t VALUES('2020-01-02 03:04')");

        assertThat(db.rows("SELECT count(*) FROM t WHERE date(x) = date('2020-01-02')"))
                .containsExactly("1");
    }

    @Test
    void chanceAndTimeComeFromTheRequest() {
        run(
                "CREATE TABLE t(a DEFAULT (uuid4()), b DEFAULT (uuid7()), c DEFAULT (date('now')), d DEFAULT (random()))",
                "INSERT INTO t DEFAULT VALUES");

        assertThat(db.rows("SELECT * FROM t"))
                .containsExactly(
                        "bdd73226-2feb-4e95-8a3b-f8ccec99bc40|018bcfe5-687b-7f52-9607-387fc392b8e5|2023-11-14|701532786141963250");
    }

    @Test
    void theLikeOfAnExtensionStays() {
        assertThat(failure("PRAGMA case_sensitive_like = OFF")).contains("an extension replaces LIKE");
        run("CREATE TABLE t AS SELECT 'ab' LIKE 'cd' AS x");

        assertThat(db.rows("SELECT x, 'ab' LIKE 'cd' FROM t")).containsExactly("1|1");
    }

    @Test
    void aChangeRebuildsIndexesMovesTheFenceAndLeavesTheMainFileAloneE3() throws IOException {
        run("CREATE TABLE t(x)", "CREATE INDEX i ON t(upper(x))", "INSERT INTO t VALUES('ab')");
        var before = db.engine.connectionState();
        var main = Files.readAllBytes(db.engine.databaseFile());

        assertThat(change(ExtensionSet.NONE)).isEmpty();

        assertThat(db.rows("SELECT x FROM t WHERE upper(x) = 'AB'")).containsExactly("ab");
        assertThat(db.engine.connectionState()).isNotEqualTo(before);
        assertThat(db.engine.connectionState().withFence(before.fence())).isEqualTo(before);
        assertThat(db.engine.databaseFile()).hasBinaryContent(main);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE UNIQUE INDEX needy ON t(upper(x))", "CREATE INDEX needy ON t(unicode(x))"})
    void anExtensionThatWouldBreakAnIndexDoesNotCome(String index) throws IOException {
        assertThat(change(ExtensionSet.NONE)).isEmpty();
        run("CREATE TABLE t(x)", "CREATE INDEX first ON t(upper(x))", index, "INSERT INTO t VALUES('ab'), ('cd')");

        assertThat(change(all).orElseThrow()).contains("needy");

        assertThat(db.rows("PRAGMA integrity_check")).containsExactly("ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIRTUAL TABLE needy USING vec0(e float[2])",
                "CREATE INDEX needy ON t(twice(x))",
                "CREATE INDEX needy ON t(upper(x, 'tr'))",
                "CREATE INDEX needy ON t(x COLLATE backwards)",
                "CREATE TABLE needy(x, y AS (twice(x)))",
                "CREATE TABLE needy(x PRIMARY KEY COLLATE backwards) WITHOUT ROWID"
            })
    void anExtensionThatTheSchemaNeedsDoesNotGo(String needy) throws IOException {
        run("CREATE TABLE t(x)", needy);

        assertThat(change(ExtensionSet.NONE).orElseThrow()).contains("needy");

        run("INSERT INTO t VALUES(twice(1))");
    }

    @Test
    void anInterruptedCheckpointIsFinishedWithoutTheExtensions() {
        run(
                "CREATE TABLE t(x)",
                "CREATE INDEX i ON t(upper(x, 'tr'), date(x), x COLLATE backwards)",
                "CREATE VIRTUAL TABLE v USING vec0(e float[2])");
        db.close();

        try (var bare = SqliteEngine.open(TestEngine.config(folder).with(Extensions.UNKNOWN), TestEngine.PLAIN)) {
            assertThat(bare.checkpoint()).isEqualTo(new Checkpoint.Done());
        }
        db = TestEngine.with(extensions, folder);
    }

    @Test
    void aLoadedFileGetsItsIndexesAnew() throws IOException {
        var file = folder.resolve("loaded.sqlite");
        try (var plain = LowLevelSqlite.readWrite(file)) {
            plain.run("CREATE TABLE t AS SELECT 'ab' AS x");
            plain.run("CREATE INDEX i ON t(upper(x))");
        }

        PlatformIndexes.adapt(file, extensions);

        try (var reader = extensions.active().forReading(() -> LowLevelSqlite.readOnly(file))) {
            assertThat(SavedTable.rows(reader, "SELECT x FROM t WHERE upper(x) = 2"))
                    .containsExactly(List.of("ab"));
        }
    }

    @Test
    void oneVersionTakesThePlaceOfAnother() throws Exception {
        var both = Extensions.load(
                List.of(folder.resolve("tiny.so"), TestExtensions.tiny(folder.resolve("tiny.2.so"), 2)));
        db.close();
        db = TestEngine.with(both.with(new ExtensionSet(both.installed().subList(0, 1), List.of())), folder);
        run("CREATE TABLE t AS SELECT tiny_version() AS x", "CREATE INDEX i ON t(twice(x))");

        assertThat(change(new ExtensionSet(both.installed().subList(1, 2), List.of())))
                .isEmpty();

        assertThat(db.rows("SELECT x, tiny_version() FROM t")).containsExactly("1|2");
        assertThatThrownBy(() -> change(all)).hasMessageContaining("lacks the SQLite extension vec0@");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void vectorsAreTheSameWithFailuresRollbacksAndReconnections(int seed, @TempDir Path other) throws IOException {
        var random = new SplittableRandom(seed);
        var texts = List.of(
                "INSERT INTO v VALUES(#, '[#,1]', 'a text that is long #', #, # % 2)",
                "INSERT INTO v VALUES(NULL, '[#,2]', '#', NULL, 0), (#, '[#,3]', '', #, 1)",
                "INSERT INTO v VALUES(#, '[1,2]', #, 1, 1)",
                "INSERT INTO v(e) VALUES(x'')",
                "UPDATE v SET e = '[#,#]', m = 'another long text #' WHERE rowid = #",
                "DELETE FROM v WHERE rowid % 7 = # % 7",
                "BEGIN; DELETE FROM v; ROLLBACK",
                "SELECT rowid FROM v WHERE e MATCH '[#,#]' AND k = 3",
                "VACUUM");
        try (var twin = TestEngine.with(extensions.with(all), other)) {
            var sql =
                    "CREATE VIRTUAL TABLE v USING vec0(e float[2], m text, +x integer, p integer partition key, chunk_size=8)";
            for (var i = 0; i < 200; i++) {
                assertThat(db.request(sql).getFirst())
                        .as(sql)
                        .hasSameClassAs(twin.request(sql).getFirst());
                if (random.nextInt(20) == 0) assertThat(change(all)).isEmpty();
                sql = texts.get(random.nextInt(texts.size())).replace("#", Integer.toString(random.nextInt(40)));
            }
            assertThat(db.dump()).isEqualTo(twin.dump());
            assertThat(db.engine.checkpoint()).isEqualTo(new Checkpoint.Done());
        }
    }

    private Optional<String> change(ExtensionSet set) throws IOException {
        return ExtensionChange.apply(db.engine, ExtensionSet.decode(set.encode()));
    }

    private void run(String... texts) {
        assertThat(db.execute(texts)).noneMatch(Failed.class::isInstance);
    }

    private String failure(String sql) {
        return db.execute(sql).getFirst() instanceof Failed failed ? failed.message() : "";
    }
}
