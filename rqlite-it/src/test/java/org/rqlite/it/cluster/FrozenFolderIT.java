// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.TestExtensions;

/// Data folders that earlier builds left open whole: by themselves, without the flags by which the cluster had formed.
///
/// Their logs also hold what later builds would judge otherwise; it keeps the effect that it had (I2, S5).
class FrozenFolderIT {
    private static final String SAMPLES = "sqlite_stat4"; // of values, for the planner: dropped from feature level 2 on

    @ParameterizedTest
    @ValueSource(
            strings = {
                "format-1/one-stopped",
                "format-1/one-killed",
                "format-1/three-stopped",
                "format-1/three-killed",
                "format-2/one-killed",
                "format-2/three-killed",
                "format-3/one-killed",
                "format-4/one-killed",
                "format-4/transactions",
                "format-4/changes",
                "format-4/failed-statements",
                "format-5/failed-statements",
            })
    void foldersOfEarlierBuildsOpenWhole(String name) {
        try (var cluster = FrozenCluster.thaw(name)) {
            cluster.nodes().forEach(TestNode::launch);
            cluster.nodes().forEach(TestNode::awaitReady);

            var expected = cluster.expected().without(SAMPLES);
            for (var node : cluster.nodes()) {
                // waits until the node has applied all
                assertThat(node.query("SELECT count(*) FROM person", ReadLevel.LINEARIZABLE))
                        .isEqualTo(List.of(List.of("50")));
                assertThat(expected.difference(Dump.of(node).without(SAMPLES)))
                        .as(name + " " + node)
                        .isEmpty();
            }
        }
    }

    @Test
    void c3ChangesBeforeAndBehindTheSnapshotAreDelivered() {
        try (var cluster = FrozenCluster.thaw("format-4/changes", "-cdc-config=stdout")) {
            var node = cluster.nodes().getFirst().start().awaitLog("\"after\":{\"id\":51,\"name\":\"p7\"}");

            assertThat(node.log())
                    .contains("\"before\":{\"k\":1.5,\"v\":\"/w==\"},\"after\":{\"k\":1.5,\"v\":null}")
                    .doesNotContain("dropped");
        }
    }

    @Test
    void e1AnExtensionThatOnlyTheSnapshotNamesServesTheReplay() {
        try (var cluster = FrozenCluster.thaw("format-4/extensions", "-extensions-path=" + TestExtensions.vectors())) {
            var node = cluster.nodes().getFirst().start();

            assertThat(node.query(
                            "SELECT rowid FROM v WHERE e MATCH '[7,7]' AND k = 2 ORDER BY distance",
                            ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("4"), List.of("2"));
        }
    }

    @Test
    void r1AKeyThatOnlyTheSnapshotHoldsIsKnown() {
        try (var cluster = FrozenCluster.thaw("format-4/transactions")) {
            var client = cluster.nodes().getFirst().start().client();
            var insert = client.post("/db/execute", "[\"INSERT INTO person(name) VALUES(random())\"]");

            var answer = client.ask(HttpRequest.newBuilder(insert, (_, _) -> true)
                    .header("Idempotency-Key", "snapshot.1.0")
                    .build());

            assertThat(answer.orElseThrow().body())
                    .isEqualTo("{\"results\":[{\"last_insert_id\":1,\"rows_affected\":1}],\"repeated\":true}");
        }
    }
}
