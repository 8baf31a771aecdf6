// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.LoggedRequest;

/// A draft finds the requests that run away, and leaves nothing behind (S16).
class DraftsTest {
    private static final String NUMBERS = "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) ";
    private static final String ENDLESS = "INSERT INTO t " + NUMBERS + "SELECT count(*) FROM c";
    private static final String FILLS = "INSERT INTO t " + NUMBERS + "SELECT zeroblob(1000) FROM c";
    private static final Duration NEVER = Duration.ofHours(1);
    private static final long ROOM = 16 << 20;
    private static final long STEPS = 100_000;

    @TempDir
    Path folder;

    private TestEngine db;

    @BeforeEach
    void open() {
        db = TestEngine.open(folder);
        db.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES('kept')");
    }

    @AfterEach
    void close() {
        db.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FILLS,
                "CREATE TABLE u AS " + NUMBERS + "SELECT a.x, zeroblob(1000) FROM c a, t b",
                "INSERT INTO t " + NUMBERS + "SELECT zeroblob(50000000) FROM c",
                "INSERT INTO t " + NUMBERS + "SELECT count(*) FROM (SELECT DISTINCT x, zeroblob(1000) FROM c)",
                "INSERT INTO t " + NUMBERS + "SELECT zeroblob(1000) FROM c ORDER BY -x",
                "BEGIN; INSERT INTO t VALUES(1); COMMIT; " + FILLS,
                "CREATE TRIGGER more AFTER UPDATE ON t BEGIN " + FILLS + "; END; UPDATE t SET x = 1"
            })
    void s16AWriteThatFillsTheDiskIsStoppedAndItsRoomComesBack(String sql) {
        var before = db.dump();
        var walBytes = db.engine.walBytes();

        assertThat(draft(limited(write(sql), NEVER, Optional::empty))).isEqualTo(new Draft.OutOfRoom());

        assertThat(db.engine.walBytes()).isEqualTo(walBytes);
        assertThat(db.dump()).isEqualTo(before);
        assertThat(db.execute("INSERT INTO t VALUES(2)")).containsExactly(TestEngine.executed(2, 1));
        assertThat(db.rows("SELECT x FROM t")).containsExactly("kept", "2");
    }

    @Test
    void aBudgetThatIsUsedUpNamesTheTextAndTheResultsBeforeIt() {
        var draft = (Draft.OutOfBudget) draft(budgeted("INSERT INTO t VALUES(2)", "", ENDLESS, "DELETE FROM t"));

        assertThat(draft.text()).isEqualTo(2);
        assertThat(draft.before().stream().map(TestEngine::timeless)).containsExactly(TestEngine.executed(2, 1));
    }

    @Test
    void aTextIsStoppedByTheClockToo() {
        var request = limited(write(ENDLESS), Duration.ofMillis(1), Optional::empty);

        assertThat(draft(request)).isEqualTo(new Draft.OutOfBudget(0, List.of()));
    }

    @Test
    void aRequestIsStoppedAfterItsLongestTime() {
        var request = new DraftRequest(write(ENDLESS), NEVER, Duration.ofMillis(20), 1L << 40, Optional::empty);

        assertThat(draft(request))
                .isEqualTo(new Draft.Stopped(
                        "stopped: the request ran for more than 20ms; split it, or give a larger db_timeout"));
    }

    @Test
    void aRunningDraftIsCancelledAndKeepsSnapshotsWaitingUntilThen() throws Exception {
        var cancellation = new Cancellation();
        var draft = running(cancellation);

        assertThat(db.engine.drafts().pause(Duration.ofMillis(30))).isFalse();
        cancellation.cancel("enough");

        assertThat(draft.get()).isEqualTo(new Draft.Stopped("enough"));
    }

    @Test
    void theWriterInterruptsADraft() throws Exception {
        var draft = running(new Cancellation());

        assertThat(db.execute("INSERT INTO t VALUES(2)")).containsExactly(TestEngine.executed(2, 1));

        assertThat(ended(draft.get())).isZero();
    }

    @Test
    void aDraftIsOutOfDateOnceSomethingIsAppliedButNotAfterACheckpoint() {
        var draft = (Draft.Ended) draft(budgeted("DELETE FROM t"));

        db.engine.checkpoint();
        assertThat(draft.current().getAsBoolean()).isTrue();
        db.execute("INSERT INTO t VALUES(2)");
        assertThat(draft.current().getAsBoolean()).isFalse();
    }

    @Test
    void requestsBeforeARunawayGoOnWithoutIt() {
        var runaway = limited(write(ENDLESS), NEVER, Optional::empty);

        assertThat(ended(draft(budgeted("DELETE FROM t"), runaway, budgeted("DELETE FROM t"))))
                .isEqualTo(1);
    }

    @Test
    void aRequestSeesThoseDraftedBeforeIt() {
        var endsOnlyWithKept = "INSERT INTO t WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c"
                + " WHERE NOT EXISTS (SELECT 1 FROM t)) SELECT count(*) FROM c";

        assertThat(ended(draft(budgeted(endsOnlyWithKept)))).isEqualTo(1);
        assertThat(ended(draft(budgeted("DELETE FROM t"), budgeted(endsOnlyWithKept))))
                .isEqualTo(1);
    }

    /// Each text reaches its endless statement when it is applied, so it must reach it in a draft.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN; CREATE TABLE u(x); ROLLBACK; CREATE TABLE u(x); ",
                "SAVEPOINT a; COMMIT; BEGIN; END; ",
                "VACUUM; ",
                "PRAGMA foreign_keys = OFF; BEGIN; INSERT INTO child VALUES(7); ",
                "DELETE FROM child; PRAGMA foreign_keys = OFF; INSERT INTO child VALUES(7); ",
                "CREATE TEMP TABLE u(x); INSERT INTO u VALUES(1); "
            })
    void statementsThatCannotRunInATransactionDoNotHideARunaway(String before) {
        db.execute("PRAGMA foreign_keys = ON", "CREATE TABLE p(id INTEGER PRIMARY KEY)");
        db.execute("CREATE TABLE child(p REFERENCES p)");

        assertThat(draft(budgeted(before + ENDLESS))).isEqualTo(new Draft.OutOfBudget(0, List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SAVEPOINT a; INSERT INTO u VALUES(1); ROLLBACK",
                "SAVEPOINT a; SAVEPOINT A; INSERT INTO u VALUES(1); RELEASE a",
                "COMMIT; INSERT INTO u VALUES(1)",
                "BEGIN; INSERT INTO u VALUES(1); SAVEPOINT rqlite_draft; ROLLBACK",
                "BEGIN; BEGIN; INSERT INTO u VALUES(1); COMMIT",
                "BEGIN; VACUUM; INSERT INTO u VALUES(1); COMMIT",
                "INSERT INTO u VALUES(1), ('x')"
            })
    void aRowThatTheLogWillNotKeepDoesNotHideARunaway(String before) {
        db.execute("CREATE TABLE u(x INT) STRICT");
        var endsOnlyWithRow =
                "INSERT INTO t WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c WHERE NOT EXISTS (SELECT 1 FROM u)) SELECT count(*) FROM c";

        assertThat(draft(budgeted(before, "ROLLBACK", endsOnlyWithRow))).isInstanceOf(Draft.OutOfBudget.class);
        assertThat(ended(draft(budgeted(before), budgeted(endsOnlyWithRow)))).isEqualTo(1);
    }

    /// The log is the oracle: the texts after a rollback must meet the same rows, counters and random values.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES(1)|INSERT OR ROLLBACK INTO u VALUES(NULL)",
                "INSERT INTO t VALUES(1); INSERT OR ROLLBACK INTO u VALUES(1), (NULL); DELETE FROM t",
                "INSERT INTO t VALUES(1)|BEGIN; DELETE FROM t|INSERT OR ROLLBACK INTO u VALUES(NULL)|COMMIT",
                "INSERT OR ROLLBACK INTO u VALUES(random()), (randomblob(9)), (NULL)|INSERT INTO t VALUES(random())|INSERT OR ROLLBACK INTO u VALUES(random() + NULL)",
                "CREATE TRIGGER g BEFORE DELETE ON t BEGIN SELECT RAISE(ROLLBACK, 'no'); END|DELETE FROM t|DELETE FROM t",
                "INSERT INTO t VALUES('a' LIKE 'A')|PRAGMA case_sensitive_like = ON|INSERT OR ROLLBACK INTO u VALUES(NULL)"
            })
    void s16ARollbackDoesNotTakeEarlierStatementsOutOfTheDraft(String texts) {
        db.execute("CREATE TABLE u(x NOT NULL)");
        var look =
                "INSERT INTO u SELECT json_array(group_concat(x), changes(), last_insert_rowid(), random()) FROM t RETURNING x";
        var request = budgeted(String.join("|", texts, look, ENDLESS).split("\\|", -1));

        var drafted = ((Draft.OutOfBudget) draft(request)).before();

        var applied = TestEngine.results(db.apply(List.of(request.request())).getFirst());
        assertThat(TestEngine.timeless(drafted.getLast()))
                .isInstanceOf(StatementResult.Selected.class)
                .isEqualTo(applied.get(applied.size() - 2));
    }

    @Test
    void settingForeignKeysIsNotTakenForARollback() {
        var draft = draft(budgeted("PRAGMA foreign_keys = OFF; BEGIN; INSERT INTO nowhere VALUES(1)", "ROLLBACK"));

        assertThat(ended(draft)).isEqualTo(1);
    }

    @Test
    void aBulkLoadWithManyRollbacksIsNotDraftedAgainForEachOfThem() {
        db.execute("CREATE TABLE u(x UNIQUE ON CONFLICT ROLLBACK)");
        var rows = IntStream.range(0, 20_000)
                .mapToObj(i -> "INSERT INTO u SELECT " + i * 9 / 10)
                .toArray(String[]::new);
        var bulk = TestEngine.logged(Request.Kind.EXECUTE, false, rows);

        assertThat(ended(draft(new DraftRequest(bulk, NEVER, Duration.ofMinutes(1), 1L << 40, Optional::empty))))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anAutoincrementThatASkippedRowUsesUpStaysOutOfTheLog(int rollbacks) {
        db.execute("CREATE TABLE s(id INTEGER PRIMARY KEY AUTOINCREMENT, u UNIQUE)", "INSERT INTO s VALUES(1, 1)");
        var texts = "DELETE FROM t;" + "INSERT OR ROLLBACK INTO s VALUES(1, 1);".repeat(rollbacks)
                + "INSERT OR IGNORE INTO s SELECT * FROM (VALUES(9223372036854775807, 1), (NULL, 2)) WHERE NOT EXISTS (SELECT 1 FROM t)";

        assertThat(draft(budgeted(texts.split(";", -1))))
                .isInstanceOfSatisfying(
                        Draft.Stopped.class, stop -> assertThat(stop.message()).contains("AUTOINCREMENT"));
    }

    @Test
    void s20AnExceptionFailsOnlyItsOwnRequest() {
        var faulty = limited(write("DELETE FROM t"), NEVER, () -> {
            throw new IllegalStateException("a defect");
        });

        assertThat(ended(draft(budgeted("DELETE FROM t"), faulty))).isEqualTo(1);
        assertThat(draft(faulty)).isInstanceOf(Draft.Stopped.class);
        assertThat(db.execute("INSERT INTO t VALUES(2)")).containsExactly(TestEngine.executed(2, 1));
    }

    @Test
    void s20AnExceptionDiscardsTheDraftOfATransaction() {
        new TestTransaction(db).run("DELETE FROM t");

        assertThatThrownBy(() -> db.engine.drafts().inTurn(false, _ -> {
                    throw new StackOverflowError();
                }))
                .isInstanceOf(DraftFailedException.class);

        assertThat(db.engine.drafts().isOpen()).isFalse();
        assertThat(new TestTransaction(db).rows("SELECT x FROM t")).containsExactly("kept");
    }

    @Test
    void nothingIsCommittedAfterSqliteHasRolledTheDraftBack() throws IOException {
        db.execute("CREATE TABLE u(x UNIQUE)", "INSERT INTO u VALUES(1)");
        db.engine.checkpoint();
        var file = Files.getLastModifiedTime(db.engine.databaseFile());

        var draft = draft(budgeted("INSERT OR ROLLBACK INTO u VALUES(1)", "DELETE FROM t", "COMMIT", "DROP TABLE u"));

        assertThat(ended(draft)).isEqualTo(1);
        assertThat(db.rows("SELECT x FROM t UNION ALL SELECT x FROM u")).containsExactly("kept", "1");
        assertThat(db.engine.walBytes()).isZero();
        assertThat(Files.getLastModifiedTime(db.engine.databaseFile())).isEqualTo(file);
    }

    @Test
    void aVirtualTableThatAClientHasDamagedFailsTheRequestAndNotTheNode() {
        db.execute("CREATE VIRTUAL TABLE notes USING fts5(body)", "INSERT INTO notes VALUES('apple')");
        db.execute("CREATE UNIQUE INDEX one_page ON notes_idx(pgno)");

        var draft = draft(budgeted("BEGIN; INSERT INTO notes VALUES('pear'); INSERT INTO t VALUES(1); COMMIT"));

        assertThat(draft).isEqualTo(new Draft.Stopped("stopped: constraint failed"));
        assertThat(ended(draft(budgeted("DELETE FROM t")))).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TEMP"})
    void aTriggerOnAShadowTableIsRefusedBecauseItCanCrashSqlite(String kind) {
        db.execute("CREATE VIRTUAL TABLE notes USING fts5(body)");
        var trigger = "CREATE " + kind + " TRIGGER no BEFORE INSERT ON %s BEGIN SELECT RAISE(ABORT, 'no'); END;";

        assertThat(draft(budgeted(trigger.formatted("Notes_Idx") + "BEGIN; INSERT INTO notes VALUES(1); COMMIT")))
                .isEqualTo(
                        new Draft.Stopped("stopped: cannot create triggers on the shadow tables of a virtual table"));
        assertThat(ended(draft(budgeted(trigger.formatted("t"))))).isEqualTo(1);
    }

    @Test
    void aTableThatHidesAPragmaFunctionMakesEveryWriteNeedADraft() {
        db.execute("CREATE TABLE pragma_table_info(x)");

        assertThat(ended(draft(budgeted("DELETE FROM t")))).isEqualTo(1);
        assertThat(db.engine
                        .drafts()
                        .needed(List.of(Statement.of("INSERT INTO t VALUES(1)")))
                        .getAsBoolean())
                .isTrue();
    }

    @Test
    void theDrafterFollowsTheSettingsOfTheWriter() {
        db.execute("CREATE TRIGGER again AFTER INSERT ON t BEGIN INSERT INTO t VALUES(1), (2); END");
        var insert = limited(
                TestEngine.logged(Request.Kind.EXECUTE, false, List.of(Statement.of("INSERT INTO t VALUES(0)")), 2000),
                NEVER,
                Optional::empty);
        assertThat(ended(draft(insert))).isEqualTo(1);

        db.execute("PRAGMA recursive_triggers = ON");

        assertThat(draft(insert)).isInstanceOf(Draft.OutOfBudget.class);
    }

    private CompletableFuture<Draft> running(Cancellation cancellation) throws InterruptedException {
        var asked = new CountDownLatch(1);
        var request = new DraftRequest(write(ENDLESS), NEVER, NEVER, 1L << 40, () -> {
            asked.countDown();
            return cancellation.reason();
        });
        var draft = CompletableFuture.supplyAsync(
                () -> draft(request), work -> Thread.ofPlatform().start(work));
        asked.await();
        return draft;
    }

    private Draft draft(DraftRequest... requests) {
        return db.engine.drafts().run(List.of(requests));
    }

    private static int ended(Draft draft) {
        assertThat(draft).isInstanceOf(Draft.Ended.class);
        return ((Draft.Ended) draft).requests();
    }

    private static LoggedRequest write(String sql) {
        return TestEngine.logged(Request.Kind.EXECUTE, false, sql);
    }

    private static DraftRequest budgeted(String... texts) {
        var statements = Stream.of(texts).map(Statement::of).toList();
        return limited(TestEngine.logged(Request.Kind.EXECUTE, false, statements, STEPS), NEVER, Optional::empty);
    }

    // other tests write to the same disk, so only a request that is meant to fill it gets little room
    private static DraftRequest limited(LoggedRequest request, Duration time, Supplier<Optional<String>> cancelled) {
        var fills = request.statements().getFirst().sql().contains("zeroblob");
        return new DraftRequest(request, time, NEVER, fills ? ROOM : 1L << 40, cancelled);
    }
}
