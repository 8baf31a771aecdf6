// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.TestExtensions;

class VectorSearchTest {
    @Test
    void anExtensionServesTransactionsFromTheStartAndAfterARestartInTheSameProcess(@TempDir Path data)
            throws SQLException {
        for (var start = 1; start <= 2; start++) {
            try (var node = EmbeddedNode.builder(data)
                            .flags("-extensions-path", TestExtensions.vectors().toString())
                            .start();
                    var connection = node.dataSource().getConnection();
                    var statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("CREATE VIRTUAL TABLE IF NOT EXISTS v USING vec0(e float[1])");
                statement.execute("INSERT INTO v(e) VALUES('[" + start + "]')");
                connection.commit();

                try (var nearest = statement.executeQuery("SELECT rowid FROM v WHERE e MATCH '[9]' AND k = 1")) {
                    assertThat(nearest.next()).isTrue();
                    assertThat(nearest.getInt(1)).isEqualTo(start);
                }
            }
        }
    }
}
