// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.testkit.Eventually;

/// A node that keeps more of its disk in reserve than there is.
@Tag("full")
class DiskReserveTest {
    static final UnaryOperator<TestConfig> ALL_OF_IT = config ->
            config.with(new StoreConfig.Sqlite(2, 100_000_000, true, Duration.ofMinutes(10), Long.MAX_VALUE / 2));

    @TempDir
    Path folder;

    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.started(Files.createDirectory(folder.resolve("data")));
        node.execute("CREATE TABLE t(i INTEGER PRIMARY KEY, x)", "INSERT INTO t VALUES(1, 'a'), (2, 'b'), (3, 'c')");
        node.configured = ALL_OF_IT;
        node.restart();
        Eventually.await(() -> new Counts(node.metrics).of("rqlite_disk_low") == 1);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES(4, 'd')",
                "REPLACE INTO t VALUES(1, 'd')",
                "UPDATE t SET x = 'd'",
                "CREATE TABLE u(x)",
                "CREATE INDEX i ON t(x)",
                "ALTER TABLE t ADD COLUMN y",
                "DELETE FROM t; INSERT INTO t VALUES(4, 'd')"
            })
    void whatMayMakeTheDatabaseLargerIsRefusedWhole(String sql) {
        assertThatThrownBy(() -> node.execute("DELETE FROM t", sql))
                .isInstanceOf(OverloadedException.class)
                .hasMessageStartingWith("the disk of node n1 is nearly full, ")
                .hasMessageContaining(Long.MAX_VALUE / 2 + " are kept in reserve");

        assertThat(node.query("SELECT group_concat(x, '') FROM t")).endsWith("row abc");
    }

    @Test
    void aLoadIsRefused() {
        var file = DatabaseFiles.ofRows(folder.resolve("file"), 10);

        assertThatThrownBy(() -> node.store.services().loads().load(DatabaseFiles.source(file), TestNode.LONG))
                .isInstanceOf(OverloadedException.class)
                .hasMessageStartingWith("the disk of node n1 is nearly full, ");
    }

    @Test
    void readsDeletionsAndUpkeepGoOn() {
        var results = node.execute(
                "DELETE FROM t WHERE i = 2", "VACUUM", "ANALYZE", "REINDEX", "PRAGMA user_version = 5", "DROP TABLE t");

        assertThat(results).noneMatch(result -> result.startsWith("failed")).hasSize(6);
        assertThat(node.query(ConsistencyLevel.STRONG, "SELECT count(*) FROM sqlite_schema WHERE name = 't'"))
                .endsWith("row 0");
        assertThat(node.run(Request.Kind.REQUEST, ConsistencyLevel.WEAK, "SELECT 5"))
                .endsWith("row 5");
    }
}
