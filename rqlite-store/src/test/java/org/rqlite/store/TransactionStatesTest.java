// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.RunningRequests;

/// Each cell of the table of states in `design/transactions.md`.
class TransactionStatesTest {
    private static final String WRITE = "INSERT INTO t VALUES(1)";
    private static final String ENDLESS =
            "WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT max(x) FROM r";

    private static StoreCluster cluster;
    private static ClusterNode node;

    private final IdempotencyKey key = new IdempotencyKey("", UUID.randomUUID().toString(), 1, 0);
    private final Session session = Session.of(node);
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);

    @BeforeAll
    static void start(@TempDir Path folder) {
        var never = Duration.ofHours(1);
        cluster = StoreCluster.formed(
                folder, 1, config -> config.with(new StoreConfig.Transactions(Duration.ofMillis(20), never, never)));
        node = cluster.awaitLeader();
        node.execute("CREATE TABLE t(x NOT NULL); CREATE TABLE u(x)");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void clear() {
        session.rollBack();
        cancelAll();
        running.join();
        StoreCluster.eventually(() -> assertThat(listed()).isEmpty());
        node.execute("DELETE FROM t; DELETE FROM u");
    }

    static List<Arguments> cells() throws IOException {
        var rows = Files.readAllLines(Path.of("design/transactions.md")).stream()
                .dropWhile(line -> !line.startsWith("| state |"))
                .takeWhile(line -> !line.isEmpty())
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                .toList();
        var cells = new ArrayList<Arguments>();
        for (var row : rows.subList(2, rows.size())) {
            for (var i = 1; i < row.size(); i++)
                cells.add(Arguments.of(row.getFirst(), rows.getFirst().get(i), row.get(i)));
        }
        return cells;
    }

    @ParameterizedTest
    @MethodSource("cells")
    void eachCallInEachState(String state, String call, String cell) {
        enter(state);

        var fault = catchThrowableOfType(DatabaseException.class, () -> make(call));

        running.join();
        var told = fault == null ? "" : "`" + fault.code().text() + "`, ";
        var after = state(fault == null && call.startsWith("commit"));
        assertThat(told + after).isEqualTo(cell);
        var stored = after.equals("committed") && !state.equals("reading");
        assertThat(node.local("SELECT count(*) FROM t")).endsWith(stored ? "row 1" : "row 0");
    }

    private void enter(String state) {
        session.run("SELECT 1");
        session.run(state.equals("reading") ? "SELECT 2" : WRITE);
        switch (state) {
            case "reading", "writing" -> {}
            case "displaced" -> node.execute("INSERT INTO u VALUES(1)");
            case "in a call" -> runEndless();
            case "committed" -> session.commit(key);
            case "ended" -> session.run("INSERT OR ROLLBACK INTO t VALUES(NULL)");
            case "cancelled" -> cancelAll();
            default -> throw new AssertionError(state);
        }
    }

    private void runEndless() {
        running = CompletableFuture.supplyAsync(
                () -> catchThrowable(() -> session.run(ENDLESS)), Thread::startVirtualThread);
        StoreCluster.eventually(
                () -> assertThat(listed()).anyMatch(entry -> entry.transaction().startsWith("active")));
    }

    private void make(String call) {
        if (call.endsWith("wrong number")) session.calls--;
        switch (call) {
            case "read" -> session.run("SELECT 3");
            case "write", "call, wrong number" -> session.run(WRITE);
            case "commit", "commit, wrong number" -> session.commit(key);
            case "commit, no key" -> session.commit();
            case "rollback" -> session.rollBack();
            case "operator cancels" -> cancelAll();
            default -> throw new AssertionError(call);
        }
    }

    /// Finds out by the list of the node, or else by a commit.
    private String state(boolean hasCommitted) {
        var open = listed().stream().map(RunningRequests.Entry::transaction).findFirst();
        if (open.isPresent() && catchThrowable(() -> session.run()) == null) {
            return Map.of("idle, reading", "reading", "idle, holds the reservation", "writing")
                    .get(open.get());
        }
        if (hasCommitted) return "committed";
        var fault = catchThrowableOfType(DatabaseException.class, () -> session.commit(key));
        if (fault == null) return "committed";
        return Map.of(ErrorCode.LOST, "ended", ErrorCode.CANCELLED, "cancelled").get(fault.code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"reading", "writing", "displaced"})
    void t8ACallWhoseResultsCannotBeToldIsUndone(String state) {
        enter(state);
        session.refusesRows = true;
        assertThatThrownBy(() -> session.run("SELECT count(*) FROM u")).isInstanceOf(RequestTooLargeException.class);
        node.execute("INSERT INTO u VALUES(2)"); // would be a conflict with that read
        assertThatThrownBy(() -> session.run("INSERT INTO t VALUES(10)", "INSERT INTO t VALUES(20) RETURNING x"))
                .isInstanceOf(RequestTooLargeException.class);
        session.refusesRows = false;

        assertThat(session.run("INSERT INTO t VALUES(100)", "SELECT sum(x) FROM t WHERE x > 1"))
                .endsWith("row 100");
        session.commit(key);

        assertThat(node.local("SELECT sum(x) FROM t WHERE x > 1")).endsWith("row 100");
    }

    @Test
    void t8NobodyDraftsOnTopOfWhatWasUndone() {
        enter("writing");
        session.refusesRows = true;
        assertThatThrownBy(() -> session.run(WRITE + " RETURNING x")).isInstanceOf(RequestTooLargeException.class);

        assertThat(session.commit()).containsExactly("changed 1 rowid 1");

        assertThat(Session.of(node).run("DELETE FROM t")).containsExactly("changed 1");
    }

    @Test
    void aFatalStatementIsNotReportedAsALossIfEarlierResultsCannotBeTold() {
        enter("writing");
        session.refusesRows = true;

        var fault = catchThrowableOfType(
                DatabaseException.class, () -> session.run("SELECT 1", "INSERT OR ROLLBACK INTO t VALUES(NULL)"));

        assertThat(fault.code()).isEqualTo(ErrorCode.FAILED);
    }

    @Test
    void aCommitWhoseRecheckIsStoppedIsNotToBeResumed() {
        session.dbTimeout = Duration.ofSeconds(1);
        session.run("INSERT INTO t SELECT (" + ENDLESS + ") FROM u");
        node.execute("INSERT INTO u VALUES(1)");

        assertThat(catchThrowableOfType(DatabaseException.class, session::commit)
                        .code())
                .isEqualTo(ErrorCode.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reading", "writing"})
    void t9CancellingACallCancelsItsTransaction(String state) {
        enter(state);
        runEndless();

        listed().stream().filter(entry -> entry.transaction().isEmpty()).forEach(TransactionStatesTest::cancel);
        running.join();
        session.rollBack();

        assertThat(catchThrowableOfType(DatabaseException.class, session::resume)
                        .code())
                .isEqualTo(ErrorCode.CANCELLED);
    }

    @Test
    void t9ACallThatIsCancelledWhileItWaitsSaysThatItsTransactionHasEnded() {
        enter("in a call");
        var waiter = Session.of(node);
        waiter.run("SELECT 1");
        var fault = CompletableFuture.supplyAsync(
                () -> catchThrowableOfType(DatabaseException.class, () -> waiter.run(WRITE)),
                Thread::startVirtualThread);
        StoreCluster.eventually(() -> assertThat(listed())
                .filteredOn(entry -> entry.sql().equals(WRITE))
                .hasSize(2));

        cancel(listed().getLast());

        assertThat(fault.join().code()).isEqualTo(ErrorCode.CANCELLED);
    }

    @Test
    void resumingEndsTheOriginalSoThatOnlyOneOfThemCanCommit() {
        enter("writing");

        session.resume();

        assertThat(listed()).hasSize(1);
    }

    @Test
    void aResumedTransactionHasTheTimesAndSeedsThatItHad() {
        session.run("SELECT random(), unixepoch('subsec')");
        session.run("INSERT INTO t VALUES(random() || unixepoch('subsec'))");
        var seen = session.run("SELECT x FROM t").getFirst();
        session.rollBack();

        session.resume();
        session.commit(key);

        assertThat(node.local("SELECT x FROM t")).endsWith(seen);
    }

    private static List<RunningRequests.Entry> listed() {
        return node.store().services().running().here().oldest();
    }

    private static void cancelAll() {
        listed().stream().filter(entry -> !entry.transaction().isEmpty()).forEach(TransactionStatesTest::cancel);
    }

    private static void cancel(RunningRequests.Entry entry) {
        node.store().services().running().cancel(entry.id(), StoreCluster.LONG);
    }
}
