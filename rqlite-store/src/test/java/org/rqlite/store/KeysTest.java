// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.api.ConsistencyLevel.LINEARIZABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.store.apply.KeySlots;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.raft.RaftConfig;

class KeysTest {
    private static final String COUNTER = "CREATE TABLE c(n); INSERT INTO c VALUES(0)";
    private static final String INCREMENT = "UPDATE c SET n = n + 1";
    private static final String ENDLESS =
            "UPDATE c SET n = (WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT max(x) FROM r)";

    @TempDir
    Path folder;

    @Test
    void r1AWriteRunsOnceAcrossANewLeaderASnapshotAndARestartOfAll() {
        try (var cluster = StoreCluster.formed(folder, 3)) {
            var old = cluster.awaitLeader();
            old.execute(COUNTER);
            var write = write(key("a", 1, 0), INCREMENT + " RETURNING n");
            assertThat(send(old, write)).containsExactly("columns n", "row 1", "FIRST");

            old.crash();
            cluster.awaitLeaderOtherThan(old);
            cluster.running()
                    .forEach(node -> StoreCluster.eventually(
                            () -> assertThat(send(node, write)).containsExactly("columns n", "row 1", "REPEATED")));

            cluster.awaitEverywhere("SELECT n FROM c", "row 1");
            cluster.running().forEach(node -> node.store().services().cluster().takeSnapshot(StoreCluster.LONG));
            cluster.running().toList().forEach(ClusterNode::crash);
            cluster.nodes().stream().filter(node -> node != old).forEach(ClusterNode::open);
            var leader = cluster.awaitLeader();
            assertThat(send(leader, write)).endsWith("PARTIAL");
            assertThat(leader.query(LINEARIZABLE, "SELECT n FROM c")).endsWith("row 1");
        }
    }

    @Test
    void r2ClientsOfFollowersHearNoErrorWhenTheLeaderIsKilled() throws Exception {
        try (var cluster = StoreCluster.formed(folder, 3);
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var old = cluster.awaitLeader();
            old.execute(COUNTER);
            var followers = cluster.running().filter(node -> node != old).toList();
            for (var node : followers) send(node, write(key(node.id, 1, 0), "SELECT 1")); // it knows the feature level
            var done = new AtomicLong();
            var stop = new AtomicBoolean();
            var running = new ArrayList<Future<?>>();
            for (var i = 0; i < 16; i++) {
                var node = followers.get(i % 2);
                running.add(clients.submit(() -> {
                    while (!stop.get()) {
                        assertThat(node.execute(INCREMENT))
                                .singleElement()
                                .asString()
                                .endsWith("rows=1");
                        done.incrementAndGet();
                    }
                }));
            }

            try {
                StoreCluster.eventually(() -> assertThat(done).hasValueGreaterThan(50));
                cluster.isolate(old); // as a kill does; a crash in this JVM goes on sending heartbeats for a second
                old.crash();
                cluster.awaitLeaderOtherThan(old);
            } finally {
                stop.set(true);
            }

            for (var client : running) client.get();
            assertThat(followers.getFirst().query(LINEARIZABLE, "SELECT n FROM c"))
                    .endsWith("row " + done);
        }
    }

    @Test
    void aRequestThatUsesUpItsBudgetIsAnsweredAlikeEachTime() {
        try (var cluster = StoreCluster.formed(folder, 1)) {
            var node = cluster.awaitLeader();
            node.execute(COUNTER);
            var statements =
                    Stream.of(INCREMENT, ENDLESS, INCREMENT).map(Statement::of).toList();
            var write = new Request(
                            Request.Kind.EXECUTE,
                            statements,
                            false,
                            ReadPolicy.DEFAULT,
                            Duration.ofMillis(20),
                            StoreCluster.LONG)
                    .with(key("a", 1, 0));

            var first = send(node, write);
            var second = send(node, write);

            assertThat(first)
                    .containsExactly(
                            "executed id=1 rows=1", "failed execute timeout", "failed execute timeout", "FIRST");
            assertThat(second)
                    .startsWith(first.subList(0, 3).toArray(String[]::new))
                    .endsWith("REPEATED");
            assertThat(node.local("SELECT n FROM c")).endsWith("row 1");
        }
    }

    @Test
    void s16ARepetitionIsNotDraftedOnTheStateThatItHasMadeItself() {
        try (var cluster = StoreCluster.formed(folder, 1)) {
            var node = cluster.awaitLeader();
            node.execute(COUNTER);
            var write = write(
                    key("a", 1, 0),
                    "UPDATE c SET n = (WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r WHERE c.n > 0) SELECT max(x) FROM r)");
            send(node, write);
            var index = node.store().services().database().keyIndex();

            assertThat(send(node, write)).containsExactly("executed id=1 rows=1", "REPEATED");
            assertThat(node.store().services().database().keyIndex()).isEqualTo(index);
        }
    }

    @Test
    void aFileIsLoadedOnceThroughAFollowerAndKeysOutliveTheLoad() throws IOException {
        try (var cluster = StoreCluster.calm(folder, 2)) {
            var leader = cluster.awaitLeader();
            var follower =
                    cluster.running().filter(node -> node != leader).findFirst().orElseThrow();
            var create = write(key("a", 1, 0), "CREATE TABLE gone(a)");
            send(follower, create);
            var file = file(3).with(key("b", 1, 0));
            var loads = follower.store().services().loads();
            assertThat(loads.load(file, StoreCluster.LONG).answer()).isEqualTo(Served.Answer.FIRST);
            follower.execute("INSERT INTO u VALUES(4, 'after the load')");

            assertThat(loads.load(file, StoreCluster.LONG).answer()).isEqualTo(Served.Answer.REPEATED);
            assertThat(send(follower, create)).endsWith("REPEATED");
            var other = file(5).with(key("b", 1, 0));
            assertThatThrownBy(() -> loads.load(other, StoreCluster.LONG))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            e -> assertThat(e.isKeyReused()).isTrue());
            cluster.awaitEverywhere("SELECT count(*), (SELECT count(*) FROM sqlite_schema) FROM u", "row 4|1");
        }
    }

    @Tag("full")
    @Test
    void aNodeThatInstallsASnapshotGetsAllSlotsAndTheHorizon() throws Exception {
        try (var cluster = StoreCluster.formed(folder, 1);
                var clients =
                        Executors.newFixedThreadPool(64, Thread.ofVirtual().factory())) {
            var first = cluster.awaitLeader();
            first.execute("CREATE TABLE u(id INTEGER PRIMARY KEY, a)");
            var insert = "INSERT INTO u(a) VALUES(1)";
            var oldest = write(key("oldest", 1, 0), insert);
            send(first, oldest);
            var since = first.store().services().database().keyIndex().orElseThrow();
            var writes = IntStream.range(0, KeySlots.SLOTS_MAX)
                    .mapToObj(i -> write(key("c" + i, 1, since), insert))
                    .toList();
            for (var sent : clients.invokeAll(writes.stream()
                    .<Callable<List<String>>>map(write -> () -> send(first, write))
                    .toList())) sent.get();
            var log = new LogFolder(RaftConfig.logFolder(
                    first.folder.resolve("raft"), first.cluster().orElseThrow()));
            StoreCluster.eventually(() -> {
                for (var i = 0; i < 70; i++) first.execute("-- " + "x".repeat(500_000));
                first.store().services().cluster().takeSnapshot(StoreCluster.LONG);
                assertThat(log.firstIndex().orElse(0)).as("the log is purged").isPositive();
            });

            var second = cluster.add().boot(List.of(first.address()));
            cluster.awaitMembers(2);
            cluster.awaitEverywhere("SELECT count(*) FROM u", "row 8193");
            assertThat(new Counts(second.metrics()).of("rqlite_restores_total")).isEqualTo(1);
            StoreCluster.eventually(
                    () -> first.store().services().cluster().stepDown(Optional.of(second.id), StoreCluster.LONG));

            assertThat(send(second, writes.getLast())).endsWith("REPEATED");
            assertThatThrownBy(() -> send(second, oldest)).hasMessageContaining("has expired");
            cluster.awaitEverywhere("SELECT count(*) FROM u", "row 8193");
        }
    }

    private DatabaseSource file(int rows) throws IOException {
        var bytes = Files.readAllBytes(DatabaseFiles.ofRows(folder.resolve(rows + ".sqlite"), rows));
        return sink -> sink.piece(bytes, 0, bytes.length);
    }

    private static IdempotencyKey key(String name, long number, long since) {
        return new IdempotencyKey("", name, number, since);
    }

    private static Request write(IdempotencyKey key, String sql) {
        return TestNode.request(Request.Kind.EXECUTE, ReadPolicy.DEFAULT, sql).with(key);
    }

    /// The results, then where they come from.
    private static List<String> send(ClusterNode node, Request request) {
        var sink = new Collected();
        var served = node.store().services().database().run(request, sink);
        sink.results.add(served.answer().name());
        return sink.results;
    }
}
