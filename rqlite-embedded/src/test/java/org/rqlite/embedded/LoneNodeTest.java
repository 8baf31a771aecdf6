// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Eventually;

/// A node that is alone, from its start to its end.
@Timeout(120)
class LoneNodeTest {
    @TempDir
    Path data;

    @Test
    void needsNoSettingsAndKeepsItsData() throws SQLException {
        try (var node = EmbeddedNode.start(data)) {
            assertThat(node.isLeader()).isTrue();
            assertThat(node.httpUrl()).isEmpty();
            Sql.run(node, "CREATE TABLE t (a)", "INSERT INTO t VALUES ('kept')");
            assertThatThrownBy(() -> EmbeddedNode.start(data))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("is in use by process");
        }
        try (var node = EmbeddedNode.start(data);
                var connection = node.dataSource("level=none").getConnection()) {
            assertThat(Sql.column(connection, "SELECT a FROM t")).containsExactly("kept");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -raft-snapp 5                        | flag provided but not defined: -raft-snapp; did you mean -raft-snap?
            -fk false                            | write -fk=false
            -fk data                             | and no data directory
            -help                                | rqlited -help
            -log-format json -cpu-profile p      | -cpu-profile concerns the whole process, which belongs to the application; -log-format
            -write-queue-tx                      | -write-queue-tx requires -http-addr
            -raft-addr 0.0.0.0:4002              | advertised Raft address is not routable
            -raft-election-timeout 1ms           | ElectionTimeout is too low
            -raft-remove-shutdown                | concerns the whole process
            -auth no-such-file                   | no-such-file does not exist
            """)
    void wrongFlagsAreRefusedAndChangeNothing(String flags, String message) {
        var builder = EmbeddedNode.builder(data.resolve("new")).flags(flags.split(" "));

        assertThatThrownBy(builder::start).isInstanceOf(NodeException.class).hasMessageContaining(message);
        assertThat(data).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "-raft-non-voter=false, true",
        "-bootstrap-expect=0, true",
        "-join=, true",
        "-bootstrap-expect=1, false",
        "-raft-addr=localhost:4002, false"
    })
    void onlyASettingThatAsksForAClusterOpensAPort(String flag, boolean alone) {
        assertThat(Flags.check(List.of(flag), data, Set.of()).isAlone()).isEqualTo(alone);
    }

    @Test
    void aDiscoveryModeWithoutItsJarNamesTheJar() {
        assertThatThrownBy(() -> Flags.check(List.of("-disco-mode", "etcd-kv"), data, Set.of("dns")))
                .hasMessageContaining("needs the dependency org.rqlite:rqlite-disco-etcd");
    }

    @ParameterizedTest
    @ValueSource(longs = {256, Long.MAX_VALUE})
    void memoryMustFitTheHeap(long bytes) {
        assertThatThrownBy(() -> EmbeddedNode.builder(data).memory(bytes))
                .hasMessageContaining("from 64 MB to the largest heap");
    }

    @Test
    void closingEndsItsCallsAndRollsBack() throws Exception {
        var heard = new Heard();
        var node = EmbeddedNode.builder(data)
                .nodeId("a")
                .listener(_ -> {
                    throw new IllegalStateException("a listener's fault harms no other");
                })
                .listener(heard)
                .start();
        try (node;
                var open = node.dataSource().getConnection();
                var reading = node.dataSource().getConnection()) {
            Eventually.await(() -> heard.lines().size() == 2);
            Sql.run(open, "CREATE TABLE t (a)");
            open.setAutoCommit(false);
            Sql.run(open, "INSERT INTO t VALUES ('never committed')");
            var endless = new CompletableFuture<SQLException>();
            var reader = Thread.ofPlatform()
                    .start(() -> endless.complete(
                            catchThrowableOfType(SQLException.class, () -> Sql.run(reading, Sql.ENDLESS))));
            Eventually.await(() -> Sql.isInSqlite(reader));

            node.close();

            assertThat(endless.join().getSQLState()).isEqualTo("08003");
            assertThat(Sql.fails("08003", open::commit).getMessage()).isEqualTo("the node is closed");
            assertThat(open.isValid(1)).isFalse();
        }
        assertThat(heard.lines())
                .containsExactly("leader a, itself", "ready", "leader none", "not ready: the node is closed");
        assertThat(node.failure()).isEmpty();
        Sql.fails("08001", node.dataSource()::getConnection);
        assertThatThrownBy(() -> node.awaitReady(Duration.ofDays(1))).hasMessage("the node is closed");
        try (var again = EmbeddedNode.start(data)) {
            assertThat(again.id()).isEqualTo("a");
            assertThat(Sql.column(again, "SELECT a FROM t")).isEmpty();
        }
    }

    @Test
    void aListenerMayCloseItsNode() {
        var heard = new Heard();
        try (var _ = EmbeddedNode.builder(data)
                .listener(event -> {
                    if (event instanceof NodeEvent.Ready) event.node().close();
                })
                .listener(heard)
                .start()) {
            heard.await("not ready: the node is closed");
        }
    }

    @Test
    void aDamagedDatabaseStopsTheNodeAndNotTheJvm() throws Exception {
        try (var node = EmbeddedNode.start(data)) {
            Sql.run(
                    node,
                    "CREATE TABLE t (a)",
                    "INSERT INTO t " + Sql.NUMBERS + "SELECT zeroblob(500) FROM n LIMIT 20000");
        }
        var heard = new Heard();
        try (var node = EmbeddedNode.builder(data).listener(heard).start();
                var connection = node.dataSource().getConnection()) {
            // another process, because this one would lose SQLite's locks
            var damage = new ProcessBuilder(
                    "dd",
                    "if=/dev/zero",
                    "of=" + data.resolve("db/db.sqlite"),
                    "bs=4096",
                    "seek=100",
                    "count=2000",
                    "conv=notrunc");
            assertThat(damage.start().waitFor()).isZero();

            assertThatThrownBy(() -> Sql.run(connection, "UPDATE t SET a = 1")).isInstanceOf(SQLException.class);

            assertThat(heard.await("failed")).contains("reason=CORRUPT");
            assertThat(node.failure()).isPresent();
            assertThat(node.isReady() || node.isLeader()).isFalse();
            assertThat(Sql.fails("08003", () -> Sql.run(connection, "SELECT 1")).getMessage())
                    .contains("reason=CORRUPT");
            assertThat(data.resolve("pid")).as("the directory is free").doesNotExist();
        }
    }

    @Test
    void theUsersOfTheHttpApiAreThoseOfTheDataSource(@TempDir Path home) throws Exception {
        var users = Files.writeString(home.resolve("users.json"), """
                [{"username": "app", "password": "secret", "perms": ["query", "execute"]},
                 {"username": "reader", "password": "other", "perms": ["query"]}]""");
        try (var node = EmbeddedNode.builder(data)
                        .flags("-auth", users.toString())
                        .start();
                var app = node.dataSource("user=app&password=secret").getConnection();
                var reader = node.dataSource().getConnection("reader", "other")) {
            Sql.run(app, "CREATE TABLE t (a)");

            assertThat(Sql.column(reader, "SELECT count(*) FROM t")).containsExactly("0");
            Sql.fails("25006", () -> Sql.run(reader, "INSERT INTO t VALUES (1)"));
            Sql.fails("28000", node.dataSource()::getConnection);
            Sql.fails("28000", () -> node.dataSource().getConnection("app", "wrong"));
        }
    }
}
