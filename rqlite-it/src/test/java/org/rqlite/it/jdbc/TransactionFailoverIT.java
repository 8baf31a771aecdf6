// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.it.jdbc.Jdbc.column;
import static org.rqlite.it.jdbc.Jdbc.fails;
import static org.rqlite.it.jdbc.Jdbc.manual;
import static org.rqlite.it.jdbc.Jdbc.run;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Eventually;

/// What becomes of the driver's transactions in a cluster of three whose nodes fail.
@Tag("full")
@Timeout(600)
class TransactionFailoverIT {
    private static final String VALUE = "SELECT value FROM counter";
    private static final String INCREMENT = "UPDATE counter SET value = value + 1";
    private static final String PATIENT = "&followLeader=false&failoverTimeout=2m";

    private static TestCluster cluster;

    @TempDir
    Path folder;

    @BeforeAll
    static void startCluster() {
        cluster = TestCluster.start(ClusterSpec.of(3).with("-tx-idle", "5s"));
        cluster.leader().execute("CREATE TABLE counter (value INTEGER)");
        cluster.leader().execute("INSERT INTO counter VALUES (0)");
    }

    @BeforeEach
    void mend() throws SQLException {
        cluster.mend();
        alone("UPDATE counter SET value = 0 RETURNING value");
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void goesOnWhenItsLeaderDiesBeforeAStatementAndBeforeTheCommit(boolean throughFollower) throws SQLException {
        var first = throughFollower ? cluster.followers().getFirst() : cluster.leader();
        try (var connection = manual(from(first.api()), PATIENT)) {
            run(connection, VALUE, INCREMENT);

            cluster.crash(cluster.leader());
            run(connection, INCREMENT);
            assertThat(column(connection, VALUE)).containsExactly("2");
            cluster.mend();
            run(connection, INCREMENT);
            cluster.crash(cluster.leader());
            connection.commit();
        }
        assertThat(alone(VALUE)).containsExactly("3");
    }

    @Test
    void conflictsIfTheNewLeaderHasChangedWhatItRead() throws SQLException {
        try (var connection = manual(from(cluster.leader().api()), PATIENT)) {
            run(connection, VALUE, INCREMENT);

            cluster.crash(cluster.leader());
            alone("UPDATE counter SET value = 10 RETURNING value");

            fails("40001", connection::commit);
            assertThat(column(connection, VALUE)).containsExactly("10");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsOnceIfTheLeaderDiesBeforeItsAnswerArrives(boolean committed) throws IOException, SQLException {
        var leader = cluster.leader();
        try (var proxy = new LossyProxy(leader);
                var connection = manual(from(proxy.address()), PATIENT)) {
            run(connection, INCREMENT);
            if (committed) proxy.dropAnswer("/commit", () -> cluster.crash(leader));
            else proxy.dropRequest("/commit", () -> cluster.crash(leader));

            connection.commit();

            assertThat(proxy.dropped()).isOne();
        }
        assertThat(alone(VALUE)).containsExactly("1");
    }

    @Test
    void theOutcomeStaysUnknownWhileThereIsNoLeader() throws IOException, SQLException {
        var leader = cluster.leader();
        var follower = cluster.followers().getFirst();
        try (var proxy = new LossyProxy(leader);
                var connection = manual(from(proxy.address()), "&followLeader=false&failoverTimeout=3s")) {
            run(connection, INCREMENT);
            proxy.dropAnswer("/commit", () -> List.of(follower, leader).forEach(cluster::crash));

            fails("08007", connection::commit);
        }
        cluster.mend();
        assertThat(alone(VALUE)).containsExactly("1");
    }

    @Test
    void goesOnAfterItsNodeHasEndedItForItsSilence() throws IOException, SQLException {
        var leader = cluster.leader();
        try (var proxy = new LossyProxy(leader);
                var connection = manual(proxy.address(), PATIENT)) {
            run(connection, INCREMENT);
            Eventually.await(Duration.ofMinutes(1), "it ends", () -> !holdsTransaction(leader));

            run(connection, INCREMENT);
            connection.commit();

            assertThat(proxy.transactionRequests())
                    .filteredOn(line -> line.contains("mode="))
                    .hasSize(2);
        }
        assertThat(alone(VALUE)).containsExactly("2");
    }

    @Test
    void aLoadEndsOnlyATransactionWhoseResultsItChanges() throws SQLException {
        var leader = cluster.leader();
        try (var reading = manual(leader.api(), PATIENT);
                var blind = manual(leader.api(), PATIENT)) {
            run(reading, VALUE);
            run(blind, INCREMENT);

            load(leader);

            fails("40001", () -> run(reading, INCREMENT));
            blind.commit();
        }
        assertThat(alone(VALUE)).containsExactly("8");
    }

    private void load(TestNode leader) throws SQLException {
        var file = folder.resolve("loaded.db");
        try (var local = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            run(local, "CREATE TABLE counter (value INTEGER)", "INSERT INTO counter VALUES (7)");
            var request = HttpRequest.newBuilder(URI.create("http://" + leader.api() + "/db/load"))
                    .header("Content-Type", "application/octet-stream")
                    .POST(HttpRequest.BodyPublishers.ofFile(file));
            assertThat(leader.client().ask(request.build()).orElseThrow().statusCode())
                    .isEqualTo(200);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aReadOnlyTransactionStaysOnItsFollowerAndMovesWhenThatDies() throws SQLException {
        var follower = cluster.followers().getFirst();
        try (var connection = manual(from(follower.api()), PATIENT)) {
            connection.setReadOnly(true);
            assertThat(column(connection, VALUE)).containsExactly("0");
            assertThat(cluster.nodes())
                    .filteredOn(TransactionFailoverIT::holdsTransaction)
                    .containsExactly(follower);

            cluster.crash(follower);

            assertThat(column(connection, VALUE)).containsExactly("0");
            connection.commit();
        }
    }

    private static boolean holdsTransaction(TestNode node) {
        return !node.client().body("/metrics").matches("(?s).*\\nrqlite_transactions_open 0(\\.0)?\\n.*");
    }

    private static String from(String first) {
        return Stream.concat(Stream.of(first), cluster.nodes().stream().map(TestNode::api))
                .collect(Collectors.joining(","));
    }

    private static List<String> alone(String sql) throws SQLException {
        try (var connection = manual(from(cluster.node(1).api()), PATIENT)) {
            connection.setAutoCommit(true);
            return column(connection, sql);
        }
    }
}
