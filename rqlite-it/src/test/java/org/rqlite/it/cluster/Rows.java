// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// A table of numbered rows, whose text can be found in the log.
final class Rows {
    private Rows() {}

    /// Writes the rows `row FIRST.` to `row LAST.`, each in an entry of its own.
    static void write(TestNode node, int first, int last) {
        for (var row = first; row <= last; row++) {
            var sql = "CREATE TABLE IF NOT EXISTS t (a PRIMARY KEY); REPLACE INTO t VALUES ('row " + row + ".')";
            Eventually.passes(() -> node.execute(sql));
        }
    }

    /// Waits until each node has that many in its own database.
    static void await(int count, List<TestNode> nodes) {
        for (var node : nodes) {
            Eventually.passes(() -> assertThat(node.query("SELECT count(*) FROM t", ReadLevel.NONE))
                    .as(node::told)
                    .isEqualTo(List.of(List.of("" + count))));
        }
    }
}
