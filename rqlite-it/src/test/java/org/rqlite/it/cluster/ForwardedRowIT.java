// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.it.TestNode;

/// A forwarded row is held whole on the heaps of both nodes (I10).
@Tag("full")
class ForwardedRowIT {
    @Test
    void aWriteWhoseRowCannotBeForwardedSaysThatItWasCarriedOut() {
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            cluster.nodes().forEach(node -> node.launch("-Xmx256m"));
            cluster.awaitReady();
            var follower = cluster.node(3 - cluster.leader().number());
            follower.execute("CREATE TABLE t(x)");
            var row = "zeroblob(10000000), ".repeat(4) + "x";

            var answer = follower.client().send("/db/execute", "[\"INSERT INTO t VALUES(7) RETURNING " + row + "\"]");

            assertThat(answer.body()).contains("the write was carried out, but a row of more than");
            assertThat(follower.client().query("SELECT x FROM t")).isEqualTo(List.of(List.of("7")));
        }
    }

    @Test
    void aRowLargerThanTheHeapFailsItsReadAlone() {
        try (var cluster = TestCluster.create(ClusterSpec.of(2))) {
            cluster.nodes().forEach(node -> node.launch("-Xmx256m"));
            cluster.awaitReady();
            var follower = cluster.node(3 - cluster.leader().number());
            var row = "zeroblob(10000000), ".repeat(30) + "1";

            var answer = follower.client().send("/db/query", "[\"SELECT " + row + "\"]");

            assertThat(answer.body()).contains("bytes cannot be forwarded");
            assertThat(cluster.nodes()).allMatch(TestNode::alive);
            assertThat(follower.client().query("SELECT 1")).isEqualTo(List.of(List.of("1")));
        }
    }
}
