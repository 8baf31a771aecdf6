// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.embedded.EmbeddedNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.jdbc.ChangeFeed;
import org.rqlite.jdbc.RqliteDataSource;
import org.rqlite.jdbc.change.ChangeEvent;
import org.rqlite.jdbc.change.ChangeListener;
import org.rqlite.jdbc.change.ChangeSet;

/// The driver's `ChangeFeed`, over HTTP and on an embedded node.
@Timeout(180)
class ListenerIT implements ChangeListener {
    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    private volatile Runnable afterChanges = () -> {};

    @TempDir
    Path folder;

    @Override
    public void reset(String reason) {
        heard.add(reason);
    }

    @Override
    public void changed(ChangeSet changes) {
        heard.addAll(changes.events());
        afterChanges.run();
    }

    @Override
    public void failed(Throwable cause) {
        heard.add(cause);
    }

    private Object next() throws InterruptedException {
        return heard.poll(60, TimeUnit.SECONDS);
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static DataSource source(EmbeddedNode node, boolean overHttp) {
        return overHttp
                ? new RqliteDataSource(
                        "jdbc:rqlite://" + node.httpUrl().orElseThrow().getAuthority())
                : node.dataSource();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tellsExactValuesAndResumesAtTheChangeOverWhichItsListenerFailed(boolean overHttp) throws Exception {
        try (var node = EmbeddedNode.builder(folder)
                .httpAddress("127.0.0.1:0")
                .flags("-changes-keep=1h")
                .start()) {
            var source = source(node, overHttp);
            execute(source, "CREATE TABLE \"a&b\"(b, i, n, r, t); CREATE TABLE other(a)");
            var builder = ChangeFeed.builder(source).tables("a&b");
            var failure = new IllegalStateException("of the listener");
            afterChanges = () -> {
                throw failure;
            };
            try (var feed = builder.after("00000000-1").start(this)) {
                assertThat(heard.poll()).asString().contains("another cluster");
                execute(source, "INSERT INTO other VALUES(1); INSERT INTO \"a&b\" VALUES(x'ff', 1, NULL, 1.0, 'é')");
                assertThat(List.of(next(), next())).endsWith(failure);
                assertThat(feed.isConnected()).isFalse();
                builder.after(feed.position());
            }
            afterChanges = () -> {};

            try (var feed = builder.start(this)) {
                execute(source, "DROP TABLE other");

                assertThat(((ChangeEvent.Row) next()).after().values())
                        .containsExactly(new byte[] {-1}, 1L, null, 1.0, "é");
                assertThat(next()).isEqualTo(new ChangeEvent.Schema("DROP TABLE other"));
                assertThat(feed.isConnected()).isTrue();
            }
            assertThat(heard).isEmpty();
        }
    }

    @Test
    void doesNotStartWhileTheFeedIsOff() {
        try (var node = EmbeddedNode.builder(folder).httpAddress("127.0.0.1:0").start()) {
            for (var source : List.of(source(node, true), source(node, false)))
                assertThatThrownBy(() -> ChangeFeed.builder(source).start(this))
                        .hasMessageContaining("-changes-keep")
                        .hasFieldOrPropertyWithValue("SQLState", "55000");
        }
    }

    @Test
    @Tag("full")
    void losesAndRepeatsNothingIfItsNodeIsKilledWithinAnEntry() throws Exception {
        try (var cluster = TestCluster.start(ClusterSpec.of(3).with("-changes-keep=1h"))) {
            var leader = cluster.leader();
            var other = cluster.followers().getFirst();
            leader.execute("CREATE TABLE t(a)");
            var source = new RqliteDataSource("jdbc:rqlite://" + leader.api() + "," + other.api());
            afterChanges = leader::kill;
            try (var _ = ChangeFeed.builder(source).start(this)) {
                assertThat(next()).isEqualTo("the feed begins without a position");

                execute(
                        source,
                        "INSERT INTO t WITH n(i) AS (SELECT 1 UNION ALL SELECT i FROM n LIMIT 1000) SELECT zeroblob(30000) FROM n");
                execute(source, "INSERT INTO t VALUES(0)");

                for (var rowid = 1; rowid <= 1001; rowid++)
                    assertThat(((ChangeEvent.Row) next()).newRowId()).isEqualTo(rowid);
                assertThat(leader.alive()).isFalse();
            }
        }
    }
}
