// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.Origin;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.testkit.Eventually;

/// What the client of a long or endless write is told, and what is left of the write (S16).
class RunawayWriteTest {
    private static final String COUNT =
            "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c %s) SELECT count(*) FROM c";
    private static final String ENDLESS = "INSERT INTO t " + COUNT.formatted("");
    private static final Duration SHORT = Duration.ofMillis(100);

    @TempDir
    Path folder;

    private TestNode node;

    @BeforeEach
    void start() {
        node = TestNode.started(folder);
        node.execute("CREATE TABLE t(x)");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aTimeoutThatTheClientGaveStopsTheWrite() {
        var timeout = Duration.ofSeconds(1);

        assertThatThrownBy(() -> run(request(false, Duration.ZERO, timeout, true, "INSERT INTO t VALUES(1)", ENDLESS)))
                .isInstanceOf(TransactionFailedException.class)
                .hasMessage("stopped: the request was still running when its timeout passed; nothing was written");

        assertThat(node.execute("INSERT INTO t VALUES(2)")).containsExactly("executed id=1 rows=1");
    }

    @Test
    void theDefaultTimeoutDoesNotCountTheTimeForWhichAWriteRuns() {
        var slow = "INSERT INTO t " + COUNT.formatted("LIMIT 6000000");

        assertThat(run(request(false, Duration.ZERO, Duration.ofMillis(700), false, slow)))
                .containsExactly("executed id=1 rows=1");
    }

    @Test
    void aBudgetThatIsUsedUpLeavesTheTextsBeforeIt() {
        var request = request(false, SHORT, TestNode.LONG, false, "INSERT INTO t VALUES(1)", ENDLESS, "", "SELECT 1");

        assertThat(run(request))
                .containsExactly("executed id=1 rows=1", "failed execute timeout", "failed query timeout");
        assertThat(node.query("SELECT x FROM t")).containsExactly("columns x", "row 1");
    }

    @Test
    void aBudgetThatIsUsedUpLeavesNothingOfATransaction() {
        var request = request(true, SHORT, TestNode.LONG, false, "INSERT INTO t VALUES(1)", ENDLESS, "SELECT 1");

        assertThat(run(request)).containsExactly("executed id=1 rows=1", "failed execute timeout");
        assertThat(node.query("SELECT x FROM t")).containsExactly("columns x");
    }

    @Test
    void aWriteEndsWhenItsCallerIsInterruptedAndThoseBehindItGoOn() {
        var outcome = new CompletableFuture<List<String>>();
        var caller = endless(outcome);
        var behind = CompletableFuture.supplyAsync(() -> node.execute("INSERT INTO t VALUES(1)"));

        caller.interrupt();

        assertThatThrownBy(outcome::join).hasCauseInstanceOf(OverloadedException.class);
        assertThat(behind.join()).containsExactly("executed id=1 rows=1");
    }

    @Test
    void aNodeStopsDuringAnEndlessWriteAndDoesNotRunItAgain() {
        var outcome = new CompletableFuture<List<String>>();
        endless(outcome);

        node.restart();

        assertThatThrownBy(outcome::join).hasCauseInstanceOf(NotOpenException.class);
        assertThat(node.execute("INSERT INTO t VALUES(1)")).containsExactly("executed id=1 rows=1");
    }

    @Test
    void aLongReadAtLevelStrongSeesAllWritesAndHoldsNoneUp() {
        node.execute("INSERT INTO t VALUES(400000)");
        var endless = Thread.ofVirtual().start(() -> node.query(ConsistencyLevel.STRONG, COUNT.formatted("")));
        Eventually.await(() -> isIn("sqlite-reader", "Reader"));

        assertThat(node.query(ConsistencyLevel.STRONG, COUNT.formatted("WHERE x < (SELECT max(x) FROM t)")))
                .containsExactly("columns count(*)", "row 400000");
        assertThat(node.execute("INSERT INTO t VALUES(1)")).containsExactly("executed id=2 rows=1");
        endless.interrupt();
        Eventually.await(() -> !endless.isAlive());
    }

    /// Starts an endless write, and returns its caller once it runs.
    private Thread endless(CompletableFuture<List<String>> outcome) {
        var caller = Thread.ofPlatform().start(() -> {
            try {
                outcome.complete(node.execute(ENDLESS));
            } catch (RuntimeException e) {
                outcome.completeExceptionally(e);
            }
        });
        Eventually.await(() -> isIn("drafter", "DraftRunner"));
        return caller;
    }

    private static boolean isIn(String thread, String simpleClassName) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(stack -> stack.getKey().getName().startsWith(thread))
                .flatMap(stack -> Stream.of(stack.getValue()))
                .anyMatch(frame -> frame.getClassName().endsWith("." + simpleClassName));
    }

    private List<String> run(Request request) {
        var sink = new Collected();
        node.store.services().database().run(request, sink);
        return sink.results;
    }

    private static Request request(
            boolean transaction, Duration dbTimeout, Duration timeout, boolean firm, String... sql) {
        var texts = Stream.of(sql).map(Statement::of).toList();
        return new Request(
                Request.Kind.EXECUTE,
                texts,
                transaction,
                ReadPolicy.DEFAULT,
                dbTimeout,
                timeout,
                false,
                firm,
                Origin.UNKNOWN);
    }
}
