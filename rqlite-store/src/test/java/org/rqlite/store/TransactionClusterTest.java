// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.api.ConsistencyLevel.LINEARIZABLE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Served;
import org.rqlite.api.TransactionCall.Action;

class TransactionClusterTest {
    @TempDir
    Path folder;

    @Test
    void anyNodePassesACallOnAndAReadOnlyTransactionStaysOnItsFollower() {
        try (var cluster = StoreCluster.calm(folder, 3)) {
            var leader = cluster.awaitLeader();
            leader.execute("CREATE TABLE t(x)");
            var followers = followers(cluster, leader);
            var writer = Session.of(followers.getFirst());
            writer.run("INSERT INTO t VALUES(1)");
            var reader = new Session(followers.getFirst(), Action.BEGIN_READ);
            assertThat(reader.run("SELECT count(*) FROM t", "DELETE FROM t"))
                    .containsExactly("row 0", "failed attempt to change database via query operation");
            assertThat(new Counts(followers.getFirst().metrics()).of("rqlite_transactions_open"))
                    .isEqualTo(1);

            writer.node = followers.getLast();
            writer.run("INSERT INTO t VALUES(2)");
            writer.commit();

            cluster.awaitEverywhere("SELECT count(*) FROM t", "row 2");
            reader.node = leader;
            assertThat(reader.run("SELECT count(*) FROM t")).containsExactly("row 0");
            reader.commit();
        }
    }

    @Test
    void afterAChangeOfLeaderACommitFindsItsOutcomeByItsKeyOrIsBarred() {
        try (var cluster = StoreCluster.formed(folder, 3)) {
            var old = cluster.awaitLeader();
            old.execute("CREATE TABLE t(x)");
            var follower = followers(cluster, old).getFirst();
            var committed = Session.of(follower);
            committed.run("INSERT INTO t VALUES('committed')");
            var first = new IdempotencyKey("", "a", 1, 0);
            assertThat(committed.commit(first)).containsExactly("changed 1 rowid 1");
            var open = Session.of(follower);
            open.run("SELECT x, random(), unixepoch('subsec') FROM t", "INSERT INTO t VALUES('resumed')");

            old.crash();
            cluster.awaitLeaderOtherThan(old);

            assertThat(committed.commit(first)).containsExactly("changed 1 rowid 1");
            assertThat(committed.served.answer()).isEqualTo(Served.Answer.REPEATED);
            assertThatThrownBy(committed::commit).isInstanceOf(CommitUnknownException.class);
            assertThatThrownBy(() -> open.run("SELECT 1")).hasMessageStartingWith("lost:");
            assertThatThrownBy(() -> open.commit(first.next(0)))
                    .hasMessageStartingWith("lost: the transaction was not committed, and never will be");
            open.resume();
            open.commit(first.next(0).next(0));
            cluster.awaitEverywhere("SELECT x FROM t", "row committed", "row resumed");
        }
    }

    @Test
    void aLeaderThatIsCutOffCommitsNothingAndHoldsNobodyUpWhenItLeadsAgain() {
        try (var cluster = StoreCluster.formed(folder, 3)) {
            var old = cluster.awaitLeader();
            old.execute("CREATE TABLE t(n); INSERT INTO t VALUES(0)");
            var stale = Session.of(old);
            stale.run("SELECT n FROM t", "UPDATE t SET n = 1");
            var key = new IdempotencyKey("", "a", 1, 0);

            cluster.isolate(old);
            assertThatThrownBy(() -> stale.commit(key)).isInstanceOf(DatabaseException.class);
            var next = cluster.awaitLeaderOtherThan(old);
            next.execute("UPDATE t SET n = n + 10");
            cluster.heal();

            StoreCluster.eventually(
                    () -> assertThatThrownBy(() -> stale.commit(key)).hasMessageStartingWith("lost:"));
            cluster.awaitEverywhere("SELECT n FROM t", "row 10");
            StoreCluster.eventually(() -> {
                if (!old.leads())
                    next.store().services().cluster().stepDown(Optional.of(old.id), Duration.ofSeconds(3));
                assertThat(old.leads()).isTrue();
            });
            old.execute("UPDATE t SET n = n + 10");
            assertThat(old.query(LINEARIZABLE, "SELECT n FROM t")).endsWith("row 20");
        }
    }

    private static List<ClusterNode> followers(StoreCluster cluster, ClusterNode leader) {
        return cluster.running().filter(node -> node != leader).toList();
    }
}
