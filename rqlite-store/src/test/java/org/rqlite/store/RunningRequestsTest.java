// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.RunningRequests;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.api.Statement;
import org.rqlite.testkit.Eventually;

/// Requests without an end are seen and stopped through each node of a cluster.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunningRequestsTest {
    private static final String COUNT = "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) ";
    private static final String ENDLESS = COUNT + "SELECT count(*) FROM c";
    private static final Origin MARY = new Origin("mary", "192.0.2.7");

    @TempDir
    static Path folder;

    private StoreCluster cluster;
    private ClusterNode leader;
    private List<ClusterNode> followers;

    /// The ways in which a request and its results travel between nodes.
    enum Way {
        STREAM(ENDLESS),
        OWN_CALL(ENDLESS + " ".repeat(20_000)),
        FETCH(COUNT + "SELECT zeroblob(50000) FROM c WHERE x < 5");

        private final String sql;

        Way(String sql) {
            this.sql = sql;
        }
    }

    @BeforeAll
    void form() {
        cluster = StoreCluster.calm(folder, 3);
        leader = cluster.awaitLeader();
        followers = cluster.running().filter(node -> node != leader).toList();
        leader.execute("CREATE TABLE t(a)");
        cluster.awaitEverywhere("SELECT count(*) FROM t", "row 0");
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void aForwardedReadEndsAtTheLeaderWhenItsClientLeaves(Way way) {
        var read = start(followers.getFirst(), ConsistencyLevel.WEAK, way.sql);
        awaitOne(leader);

        read.cancel(true);

        awaitNone();
    }

    @ParameterizedTest
    @EnumSource
    void aForwardedReadHasOneIdAndIsCancelledThroughAnyNode(Way way) throws Exception {
        for (var through : cluster.nodes()) {
            var read = start(followers.getFirst(), ConsistencyLevel.WEAK, way.sql);
            var entry = awaitOne(leader);
            var listing = running(through).atLeader(TestNode.LONG);
            assertThat(listing.oldest())
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("age")
                    .containsExactly(entry);
            assertThat(entry.origin()).isEqualTo(MARY);
            assertThat(awaitOne(followers.getFirst()))
                    .extracting(Entry::id, Entry::forwardedTo)
                    .containsExactly(entry.id(), listing.node());

            assertThat(running(through).cancel(entry.id(), TestNode.LONG)).isTrue();

            assertThat(read.get(20, TimeUnit.SECONDS)).endsWith("failed stopped: cancelled by an operator");
            awaitNone();
            assertThat(running(through).cancel(entry.id(), TestNode.LONG)).isFalse();
        }
    }

    @Test
    void aReadOfOneFollowerIsCancelledThroughAnother() throws Exception {
        var read = start(followers.getFirst(), ConsistencyLevel.NONE, ENDLESS);

        var id = awaitOne(followers.getFirst()).id();
        assertThat(running(followers.getLast()).cancel(id, TestNode.LONG)).isTrue();

        assertThat(read.get(20, TimeUnit.SECONDS)).endsWith("failed stopped: cancelled by an operator");
    }

    @ParameterizedTest
    @EnumSource
    void aForwardedReadEndsWhenTheForwardingNodeDies(Way way) {
        var follower = followers.getLast();
        var _ = start(follower, ConsistencyLevel.WEAK, way.sql);
        awaitOne(leader);

        follower.crash();

        awaitNone();
        follower.open();
        cluster.awaitEverywhere("SELECT count(*) FROM t", "row 0");
        Eventually.passes(() -> assertThatCode(() -> follower.query(ConsistencyLevel.WEAK, "SELECT 1"))
                .doesNotThrowAnyException());
    }

    /// Returns once the read has reached its endless part, if it has rows before that.
    private static Future<List<String>> start(ClusterNode node, ConsistencyLevel level, String sql) {
        var request = new Request(
                Request.Kind.QUERY,
                List.of(Statement.of(sql)),
                false,
                ReadPolicy.of(level),
                Duration.ZERO,
                TestNode.LONG,
                false,
                false,
                MARY);
        var sink = new Collected();
        var read = new FutureTask<>(() -> {
            node.store().services().database().run(request, sink);
            return sink.results;
        });
        Thread.ofVirtual().start(read);
        if (sql.equals(Way.FETCH.sql)) Eventually.await("the first rows were fetched", () -> sink.results.size() > 2);
        return read;
    }

    private static Entry awaitOne(ClusterNode node) {
        Eventually.await("one request runs", () -> running(node).here().total() == 1);
        return running(node).here().oldest().getFirst();
    }

    private void awaitNone() {
        Eventually.await(
                "no request runs",
                () -> cluster.running().allMatch(node -> running(node).here().total() == 0));
    }

    private static RunningRequests running(ClusterNode node) {
        return node.store().services().running();
    }
}
