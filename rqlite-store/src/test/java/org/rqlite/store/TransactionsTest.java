// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.RunningRequests;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionCall.Action;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.sqlite.Pins;
import org.rqlite.store.wait.Polling;

/// Transactions on one node.
class TransactionsTest {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final String ENDLESS =
            "(WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT max(x) FROM r)";

    @TempDir
    Path folder;

    private StoreCluster cluster;
    private ClusterNode node;

    private void start(Duration silence) {
        start(config -> config.with(new StoreConfig.Transactions(silence, NEVER, NEVER)));
    }

    private void start(UnaryOperator<TestConfig> configured) {
        cluster = StoreCluster.formed(folder, 1, configured);
        node = cluster.awaitLeader();
        node.execute(
                "CREATE TABLE a(id INTEGER PRIMARY KEY, n UNIQUE); INSERT INTO a VALUES(1, 10), (2, 20); CREATE TABLE b(x)");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void readsItsOwnWritesAndNobodyElseDoesBeforeTheCommit() {
        start(NEVER);
        var session = Session.of(node);

        assertThat(session.run("SELECT n FROM a WHERE id = 1")).containsExactly("row 10");
        assertThat(session.run(
                        "CREATE TABLE c(x)",
                        "INSERT INTO c VALUES(1)",
                        "SAVEPOINT s",
                        "DELETE FROM a",
                        "ROLLBACK TO s",
                        "INSERT OR FAIL INTO a(n) VALUES(30), (10)",
                        "SELECT 'not run'"))
                .endsWith("changed 2", "changed 0", "failed UNIQUE constraint failed: a.n");
        assertThat(session.run("SELECT sum(n), (SELECT x FROM c) FROM a")).containsExactly("row 60|1");
        assertThat(node.local("SELECT sum(n) FROM a")).endsWith("row 30");
        session.commit();

        assertThat(node.local("SELECT sum(n), (SELECT x FROM c) FROM a")).endsWith("row 60|1");
        assertThat(counted("rqlite_transactions_total committed")).isEqualTo(1);
    }

    @Test
    void t2ASnapshotAndAVerificationTakeTheDraftAndThePinButChangeNoResult() {
        start(NEVER);
        var reader = new Session(node, Action.BEGIN_READ);
        var writer = Session.of(node);
        var chance = "SELECT random(), strftime('%f', 'now'), n FROM a";
        reader.run(chance);
        writer.run(chance, "INSERT INTO b VALUES(random() || strftime('%f', 'now'))");
        var value = writer.run("SELECT x FROM b");

        node.store().services().cluster().takeSnapshot(StoreCluster.LONG);
        assertThat(status("pins")).isEqualTo(Diagnostic.of(0));
        node.store().services().verification().verify(StoreCluster.LONG);

        assertThat(reader.run("SELECT count(*) FROM b")).containsExactly("row 0");
        assertThat(writer.run("SELECT x FROM b")).isEqualTo(value);
        writer.commit();
        assertThat(node.local("SELECT x FROM b")).endsWith(value.getFirst());
        assertThat(reader.run("SELECT count(*) FROM b")).containsExactly("row 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT n FROM a WHERE id = 1", "SELECT n, zeroblob(9000000) FROM a WHERE id = 1"})
    void aWriteAfterAReadFailsOnlyIfTheReadHasChanged(String read) {
        start(NEVER);
        var unharmed = Session.of(node);
        var skewed = Session.of(node);
        unharmed.run(read);
        skewed.run("SELECT 1", read);
        node.execute("UPDATE a SET n = 21 WHERE id = 2");

        unharmed.run("UPDATE a SET n = 11 WHERE id = 1");
        unharmed.commit();

        assertThatThrownBy(() -> skewed.run("UPDATE a SET n = 22 WHERE id = 2"))
                .hasMessageStartingWith("conflict: another write has changed the result of statement 2");
        assertThat(node.local("SELECT n FROM a")).endsWith("row 11", "row 21");
        assertThat(status("open")).isEqualTo(Diagnostic.of(0));
    }

    @Test
    void t3ASilentClientLetsOthersGoFirstAndThenGoesOnWithTheNextRowid() {
        start(SHORT);
        var session = Session.of(node);
        session.run("INSERT INTO a(n) VALUES(30)", "INSERT INTO b VALUES(last_insert_rowid())");

        assertThat(node.execute("INSERT INTO a(n) VALUES(40)")).containsExactly("executed id=3 rows=1");
        session.commit();

        assertThat(node.local("SELECT n FROM a, b WHERE id = x")).endsWith("row 30");
        assertThat(counted("rqlite_reservations_revoked_total")).isEqualTo(1);
    }

    @Test
    void aRowidThatTheClientWasToldMustNotChange() {
        start(SHORT);
        var session = Session.of(node);
        session.asksRowid = true;
        assertThat(session.run("INSERT INTO a(n) VALUES(30)")).containsExactly("changed 1 rowid 3");

        node.execute("INSERT INTO a(n) VALUES(40)");

        assertThatThrownBy(session::commit).hasMessageStartingWith("conflict:");
    }

    @Test
    void t3AClientThatIsNeverSilentForLongLosesTheReservationByTheSumOfItsSilences() {
        start(config -> config.with(new StoreConfig.Transactions(NEVER, SHORT, NEVER)));
        var session = Session.of(node);
        session.run("INSERT INTO b VALUES(1)");

        var other = inBackground(() -> node.execute("UPDATE a SET n = n + 1"));
        StoreCluster.eventually(() -> {
            session.run("SELECT x FROM b");
            assertThat(other).isDone();
        });

        session.commit();
        assertThat(node.local("SELECT n, x FROM a, b")).endsWith("row 11|1", "row 21|1");
    }

    @Test
    void t3WritesWaitForTheHolderAndGoBeforeTheNextOne() {
        start(NEVER);
        var first = new Session(node, Action.BEGIN_IMMEDIATE);
        first.run();
        var impatient = Session.of(node);
        impatient.run("SELECT 1");
        impatient.timeout = SHORT;
        assertThatThrownBy(() -> impatient.run("INSERT INTO b VALUES('second')"))
                .hasMessageStartingWith("busy:");
        impatient.timeout = StoreCluster.LONG;
        var hasty = new Request(
                Request.Kind.EXECUTE,
                List.of(Statement.of("DELETE FROM a")),
                false,
                ReadPolicy.DEFAULT,
                Duration.ZERO,
                SHORT);
        assertThatThrownBy(() -> node.store().services().database().run(hasty, new Collected()))
                .hasMessageContaining("a transaction holds the database");
        var second = inBackground(() -> impatient.run("INSERT INTO b VALUES('second')"));
        StoreCluster.eventually(
                () -> assertThat(counted("rqlite_transactions_waiting")).isEqualTo(1));
        var plain = inBackground(() -> node.execute("INSERT INTO b VALUES('plain')"));
        StoreCluster.eventually(() -> assertThat(running()).hasSize(4));
        assertThat(Polling.until(plain::isDone, SHORT)).isFalse();

        first.run("INSERT INTO b VALUES('first')");
        first.commit();
        second.join();
        impatient.commit();

        assertThat(node.local("SELECT x FROM b")).endsWith("row first", "row plain", "row second");
    }

    @Test
    void t7CommitsShareEntriesAndNoIncrementIsLost() throws Exception {
        start(NEVER);
        var before = node.store().services().database().keyIndex().orElseThrow();
        var clients = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var i = 0; i < 16; i++)
                clients.add(threads.submit(() -> IntStream.range(0, 25).forEach(_ -> increment())));
        }

        for (var client : clients) client.get();
        assertThat(node.local("SELECT n FROM a WHERE id = 2")).endsWith("row 420");
        assertThat(node.store().services().database().keyIndex().orElseThrow() - before)
                .isLessThan(400);
    }

    private void increment() {
        var session = new Session(node, Action.BEGIN_IMMEDIATE);
        var value = Long.parseLong(
                session.run("SELECT n FROM a WHERE id = 2").getFirst().substring("row ".length()));
        session.run("UPDATE a SET n = " + (value + 1) + " WHERE id = 2");
        session.commit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT OR ROLLBACK INTO a(n) VALUES(10)",
                "INSERT INTO b VALUES" + "(" + ENDLESS + ")",
                "INSERT INTO a VALUES(9223372036854775807, 0)"
            })
    void aStatementThatCannotBeUndoneAloneEndsTheTransaction(String sql) {
        start(NEVER);
        var session = Session.of(node);
        session.dbTimeout = Duration.ofMillis(20);
        session.run("INSERT INTO b VALUES(1)");

        assertThat(session.run(sql)).singleElement().asString().startsWith("failed");

        assertThat(session.open).isFalse();
        assertThatThrownBy(() -> session.run("SELECT 1")).hasMessageStartingWith("lost:");
        assertThat(node.execute("DELETE FROM b")).singleElement().asString().endsWith("rows=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT " + ENDLESS, "INSERT INTO b VALUES(" + ENDLESS + ")"})
    void aRollbackStopsWhatRuns(String sql) {
        start(NEVER);
        var session = Session.of(node);
        session.run("SELECT 1");
        var call = inBackground(() -> catchThrowable(() -> session.run(sql)));
        StoreCluster.eventually(() ->
                assertThat(running()).anyMatch(entry -> entry.transaction().startsWith("active")));

        session.rollBack();

        call.join();
        assertThat(status("open")).isEqualTo(Diagnostic.of(0));
        assertThat(node.execute("DELETE FROM b")).singleElement().asString().endsWith("rows=0");
    }

    @Test
    void t6WhatWouldEndOrOutliveATransactionIsRefusedAndLeavesItOpen() {
        start(NEVER);
        var session = Session.of(node);
        session.run("CREATE TEMP TABLE t(x)", "INSERT INTO t VALUES(7)");

        for (var sql : List.of(
                "BEGIN",
                "COMMIT",
                "SELECT 1; END",
                "ROLLBACK",
                "VACUUM",
                "RELEASE \"RQLITE_transaction\"",
                "PRAGMA foreign_keys = ON",
                "SELECT changes()")) {
            assertThatThrownBy(() -> session.run(sql), sql).isInstanceOf(RefusedException.class);
        }

        session.run("INSERT INTO b SELECT x FROM t");
        session.commit();
        assertThat(node.local("SELECT x FROM b")).endsWith("row 7");
        assertThat(Session.of(node).run("DELETE FROM t")).containsExactly("failed no such table: t");
    }

    @Test
    void s8ALargeCommitGoesInPieces() {
        start(NEVER);
        var session = Session.of(node);
        var insert = "INSERT INTO b VALUES('" + "x".repeat(3 << 20) + "')";
        session.run(insert, insert, insert, insert);

        assertThat(session.commit()).containsExactly("changed 4 rowid 4");

        assertThat(node.local("SELECT sum(length(x)) FROM b")).endsWith("row " + (12 << 20));
    }

    @Test
    void t6ADeferredConstraintFailsTheCommit() {
        start(config -> config.withForeignKeys(true));
        node.execute("CREATE TABLE c(a REFERENCES a DEFERRABLE INITIALLY DEFERRED)");
        var session = Session.of(node);
        assertThat(session.run("INSERT INTO b VALUES(1)", "INSERT INTO c VALUES(99)"))
                .containsExactly("changed 1", "changed 1");

        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionFailedException.class)
                .hasMessage("FOREIGN KEY constraint failed");

        assertThat(node.local("SELECT count(*) FROM b")).endsWith("row 0");
    }

    @Test
    void onlyItsUserGoesOnAndOnlyWithTheNextCall() {
        start(NEVER);
        var session = Session.of(node);
        session.user = "ann";
        session.run("INSERT INTO b VALUES(1)");

        session.user = "bob";
        assertThatThrownBy(() -> session.run("SELECT x FROM b")).hasMessageStartingWith("lost:");
        session.rollBack();
        session.user = "ann";
        assertThat(session.run("SELECT x FROM b")).containsExactly("row 1");

        session.calls--;
        assertThatThrownBy(() -> session.run("SELECT 1"))
                .hasMessageStartingWith("lost: call 2 has arrived in the place of call 3");
        assertThat(status("open")).isEqualTo(Diagnostic.of(0));
    }

    @Test
    void aLoadEndsATransactionOnlyIfAResultChanges() throws IOException {
        start(NEVER);
        var bytes = Files.readAllBytes(DatabaseFiles.ofRows(folder.resolve("loaded.sqlite"), 3));
        var reader = new Session(node, Action.BEGIN_READ);
        reader.run("SELECT n FROM a");
        var writer = Session.of(node);
        writer.run("CREATE TABLE c(x)");

        node.store().services().loads().load(sink -> sink.piece(bytes, 0, bytes.length), StoreCluster.LONG);

        assertThatThrownBy(() -> reader.run("SELECT 1")).hasMessageStartingWith("conflict:");
        writer.commit();
        assertThat(node.local("SELECT name FROM sqlite_schema")).endsWith("row u", "row c");
    }

    @Test
    void anOperatorSeesATransactionAndEndsIt() {
        start(NEVER);
        var session = Session.of(node);
        session.run("INSERT INTO b VALUES(1)");
        var entry = running().getFirst();
        assertThat(List.of(entry.sql(), entry.transaction()))
                .containsExactly("INSERT INTO b VALUES(1)", "idle, holds the reservation");

        assertThat(node.store().services().running().cancel(entry.id(), StoreCluster.LONG))
                .isTrue();

        assertThat(node.execute("DELETE FROM b")).singleElement().asString().endsWith("rows=0");
        assertThatThrownBy(() -> session.run("SELECT 1")).hasMessageContaining("cancelled by an operator");
    }

    @Test
    void t5ASilentTransactionEndsAndCanBeResumed() {
        start(config -> config.with(new StoreConfig.Transactions(NEVER, NEVER, Duration.ofSeconds(2))));
        var session = Session.of(node);
        session.run("SELECT n FROM a", "INSERT INTO b VALUES(1)", "INSERT INTO a(n) VALUES(10)");

        StoreCluster.eventually(
                () -> assertThat(counted("rqlite_transactions_total lost")).isEqualTo(1));

        session.resume();
        session.commit();
        assertThat(node.local("SELECT x FROM b")).endsWith("row 1");
        node.execute("DELETE FROM a");
        assertThatThrownBy(session::resume).hasMessageStartingWith("conflict:");
    }

    @Test
    void t5TransactionsPinsAndTranscriptsAreBounded() {
        start(NEVER);
        var sessions = IntStream.range(0, 1024).mapToObj(_ -> Session.of(node)).toList();
        sessions.forEach(session -> session.run("SELECT n FROM a"));

        assertThatThrownBy(() -> Session.of(node).run()).hasMessageStartingWith("busy: 1024 transactions are open");
        assertThat(status("pins")).isEqualTo(Diagnostic.of(Pins.PINS_MAX));
        var first = sessions.getFirst();
        assertThat(first.run("SELECT count(*) FROM a")).containsExactly("row 2");
        var large = "SELECT 1 -- " + "x".repeat(20 << 20);
        assertThat(first.run(large, large, large, large))
                .singleElement()
                .asString()
                .contains("the statements of the transaction exceed");
        assertThat(first.open).isFalse();
        sessions.forEach(Session::rollBack);
        assertThat(status("bytes")).isEqualTo(Diagnostic.of(0));
    }

    @Test
    void t4ASnapshotThatNobodyAskedForWaitsForThePins() {
        start(config -> config.with(new StoreConfig.Snapshots(Duration.ofMillis(50), 1, 1 << 30)));
        var reader = new Session(node, Action.BEGIN_READ);
        StoreCluster.eventually(() ->
                assertThat(Files.size(node.folder.resolve("db/db.sqlite-wal"))).isZero());
        reader.run("SELECT n FROM a");
        var taken = snapshots();

        node.execute("DELETE FROM a");

        assertThat(Polling.until(() -> snapshots() > taken, Duration.ofSeconds(1)))
                .isFalse();
        assertThat(reader.run("SELECT count(*) FROM a")).containsExactly("row 2");
        reader.commit();
        StoreCluster.eventually(() -> assertThat(snapshots()).isGreaterThan(taken));
    }

    @Tag("full")
    @Test
    void t4OverlappingPinsMakeNoSnapshotFail() throws Exception {
        start(NEVER);
        var stop = new AtomicBoolean();
        var readers = new ArrayList<CompletableFuture<?>>();
        for (var i = 0; i < 10; i++) {
            var lifetime = Duration.ofMillis(350 + 11 * i);
            readers.add(inBackground(() -> {
                while (!stop.get()) {
                    var reader = new Session(node, Action.BEGIN_READ);
                    reader.run("SELECT n FROM a");
                    Polling.until(stop::get, lifetime);
                    reader.run("SELECT count(*) FROM a");
                    reader.commit();
                }
                return true;
            }));
        }

        try {
            for (var i = 0; i < 12; i++) {
                StoreCluster.eventually(
                        () -> assertThat(counted("rqlite_transactions_open")).isEqualTo(10));
                node.execute("INSERT INTO b VALUES(1)");
                var taken = snapshots();
                node.store().services().cluster().takeSnapshot(Duration.ofSeconds(30));
                StoreCluster.eventually(() -> assertThat(snapshots()).isGreaterThan(taken));
            }
        } finally {
            stop.set(true);
        }

        readers.forEach(CompletableFuture::join);
        assertThat(counted("rqlite_snapshots_total not_taken")).isZero();
    }

    private long snapshots() {
        return counted("rqlite_snapshots_total taken");
    }

    private long counted(String metric) {
        return new Counts(node.metrics()).of(metric);
    }

    private Diagnostic status(String name) {
        var all = ((Diagnostic.Section) node.store().report()).facts();
        return ((Diagnostic.Section) all.get("transactions")).facts().get(name);
    }

    private List<RunningRequests.Entry> running() {
        return node.store().services().running().here().oldest();
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
