// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// Several nodes in one JVM.
@Timeout(300)
class ClusterTest {
    private static final Duration READY_MAX = Duration.ofMinutes(1);

    @TempDir
    Path data;

    private final List<String> addresses =
            Stream.generate(() -> "localhost:" + Ports.free()).limit(3).toList();
    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private final List<Heard> heard = List.of(new Heard(), new Heard(), new Heard());

    @AfterEach
    void close() {
        nodes.forEach(EmbeddedNode::close);
    }

    private EmbeddedNode.Builder builder(int number) {
        return EmbeddedNode.builder(data.resolve("node" + number))
                .nodeId(String.valueOf(number))
                .raftAddress(addresses.get(number))
                .listener(heard.get(number));
    }

    private EmbeddedNode start(EmbeddedNode.Builder builder) {
        nodes.add(builder.start());
        return nodes.getLast();
    }

    private EmbeddedNode founder(int number, String... flags) {
        return start(builder(number)
                .join(addresses.toArray(String[]::new))
                .bootstrapExpect(3)
                .flags(flags));
    }

    private EmbeddedNode find(boolean leader) {
        nodes.forEach(node -> node.awaitReady(READY_MAX));
        return nodes.stream()
                .filter(node -> node.isLeader() == leader)
                .findFirst()
                .orElseThrow();
    }

    private Heard heard(EmbeddedNode node) {
        return heard.get(Integer.parseInt(node.id()));
    }

    @Test
    void writesAndTransactionsOfAFollowerOutliveTheLeader() throws Exception {
        var first = founder(0);
        assertThatThrownBy(() -> first.awaitReady(Duration.ofMillis(50)))
                .hasMessageContaining("not ready after 50ms: there is no leader");
        founder(1);
        founder(2);
        var leader = find(true);
        var follower = find(false);
        heard(leader).await("leader " + leader.id() + ", itself");
        heard(follower).await("ready");
        Sql.run(
                follower,
                "CREATE TABLE counts (name, n)",
                "INSERT INTO counts VALUES ('alone', 0), ('in transactions', 0)");
        var done = new AtomicBoolean();
        var progress = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var alone = threads.submit(() -> count(follower, "alone", done, progress));
            var inTransactions = threads.submit(() -> count(follower, "in transactions", done, progress));
            try {
                Eventually.await(
                        READY_MAX, "writes", () -> progress.get() > 20 || alone.isDone() || inTransactions.isDone());
                leader.close();
                var before = progress.get();
                Eventually.await(
                        READY_MAX,
                        "more writes",
                        () -> progress.get() > before + 20 || alone.isDone() || inTransactions.isDone());
            } finally {
                done.set(true);
            }
            nodes.remove(leader);
            heard(follower).await("leader " + find(true).id());
            var back = founder(Integer.parseInt(leader.id()));
            back.awaitReady(READY_MAX);

            try (var local = back.dataSource("level=none").getConnection()) {
                assertThat(Sql.column(local, "SELECT n FROM counts ORDER BY name"))
                        .containsExactly(alone.get(), inTransactions.get());
            }
        }

        var last = nodes.removeFirst();
        heard(last).lines().clear();
        nodes.forEach(EmbeddedNode::close);
        nodes.add(last);
        heard(last).await("not ready");
        try (var impatient = last.dataSource("failoverTimeout=0").getConnection()) {
            assertThat(Sql.fails("08006", () -> Sql.run(impatient, "DELETE FROM counts"))
                            .getMessage())
                    .contains("nothing was written");
        }
    }

    /// Adds one again and again, and returns how often.
    private static String count(EmbeddedNode node, String name, AtomicBoolean done, AtomicInteger progress)
            throws SQLException {
        var count = 0;
        try (var connection = node.dataSource().getConnection()) {
            connection.setAutoCommit(name.equals("alone"));
            for (; !done.get(); count++) {
                var where = " WHERE name = '" + name + "'";
                assertThat(Sql.column(connection, "SELECT n FROM counts" + where))
                        .containsExactly(String.valueOf(count));
                Sql.run(connection, "UPDATE counts SET n = n + 1" + where);
                if (!connection.getAutoCommit()) connection.commit();
                progress.incrementAndGet();
            }
        }
        return String.valueOf(count);
    }

    @Test
    void aLoneNodeGrowsIntoAClusterWithUsers() throws Exception {
        var users = Files.writeString(
                data.resolve("users.json"),
                "[{\"username\": \"app\", \"password\": \"secret\", \"perms\": [\"all\"]}]");
        String[] flags = {"-auth", users.toString(), "-join-as", "app"};
        try (var lone = EmbeddedNode.builder(data.resolve("node0")).nodeId("0").start()) {
            Sql.run(lone, "CREATE TABLE t (a)");
        }
        var first = start(builder(0).flags(flags));
        var replica =
                start(builder(1).join(addresses.getFirst()).readReplica(true).flags(flags));
        replica.awaitReady(READY_MAX);

        try (var connection = replica.dataSource("level=weak&queryTimeout=30s").getConnection("app", "secret");
                var statement = connection.createStatement()) {
            statement.execute("INSERT INTO t VALUES ('passed on')");
            assertThat(Sql.column(connection, "SELECT a FROM t")).containsExactly("passed on");
            statement.setQueryTimeout(1);
            assertThatThrownBy(() -> statement.execute(Sql.ENDLESS)).isInstanceOf(SQLTimeoutException.class);
        }
        replica.close();
        assertThatThrownBy(() -> first.remove("0", READY_MAX))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("node 0 was not removed");
        first.remove("1", READY_MAX);
        first.close();
        try (var lone = EmbeddedNode.start(data.resolve("node0"))) {
            assertThat(Sql.column(lone, "SELECT a FROM t")).containsExactly("passed on");
        }
    }

    @Test
    void aNodeThatCannotJoinFailsAndFreesItsDirectory() {
        var node = start(builder(0).join(addresses.get(1)).flags("-join-attempts", "1"));

        assertThatThrownBy(() -> node.awaitReady(READY_MAX))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("clustering failure");
        assertThat(heard(node).await("failed")).contains("failed to join cluster");
        start(builder(0)).awaitReady(READY_MAX);
    }
}
