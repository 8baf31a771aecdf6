// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.rqlite.jdbc.http.ScriptedNode.HANG_UP;
import static org.rqlite.jdbc.http.ScriptedNode.SILENCE;
import static org.rqlite.jdbc.http.ScriptedNode.failure;
import static org.rqlite.jdbc.http.ScriptedNode.http;
import static org.rqlite.jdbc.http.ScriptedNode.ok;

import java.io.IOException;
import java.net.InetAddress;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.settings.Settings;
import org.rqlite.jdbc.transport.Call;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Sql;
import org.rqlite.jdbc.transport.Transport;
import org.rqlite.testkit.Eventually;

@Timeout(60)
class HttpTransportTest {
    private static final String WRITE = "UPDATE t SET a = a + 1";
    private static final String DONE = ok("[{\"rows_affected\":1}]");
    private static final String FROM_PROXY = "HTTP/1.1 %d X\r\nContent-Length: 0\r\n\r\n";

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (var one : open) one.close();
    }

    @Test
    void sendsTheSameKeyToNodeAfterNode() throws Exception {
        var first = node(HANG_UP, FROM_PROXY.formatted(504), DONE);
        var second = node(failure(503, "unknown"), FROM_PROXY.formatted(502));

        assertThat(count(connect("", first, second), WRITE)).isEqualTo(1);

        assertThat(first.keys()).containsExactly("1.7", "1.7", "1.7");
        assertThat(second.keys()).containsExactly("1.7", "1.7");
    }

    @Test
    void survivesConnectionsThatTheNodeHasClosed() throws Exception {
        var node = node(DONE);
        var transport = connect("", node);

        node.closeConnections();
        assertThat(transport.ping(Duration.ofSeconds(20))).isTrue();
        node.closeConnections();
        assertThat(count(transport, WRITE)).isEqualTo(1);
    }

    @Test
    void worksBehindAProxyThatKeepsNoConnection() throws Exception {
        var node = node(DONE.replace("X\r\n", "X\r\nConnection: close\r\n"));
        node.greeting = node.greeting.replace("X\r\n", "X\r\nConnection: close\r\n");
        var transport = connect("failoverTimeout=0", node);

        assertThat(count(transport, WRITE) + count(transport, WRITE)).isEqualTo(2);
    }

    @Test
    void takesANewKeyIfTheOldOneCannotHaveArrived() throws Exception {
        var node = node(failure(503, "unavailable"), failure(409, "key_expired"), DONE);
        var transport = connect("", node);

        assertThat(count(transport, WRITE)).isEqualTo(1);
        assertThat(node.keys()).containsExactly("1.7", "1.7", "2.5");
    }

    @ParameterizedTest
    @CsvSource({"409, key_expired", "409, stopped", "400, refused", "413, too_large", "401, ''", "503, unavailable"})
    void aRefusalDoesNotSettleWhatAnEarlierTryDid(int status, String code) throws Exception {
        var node = node(HANG_UP, failure(503, "unavailable"), failure(status, code));
        var transport = connect(status == 503 ? "failoverTimeout=200ms" : "", node);

        assertThat((Throwable) failureOf(transport, WRITE))
                .isInstanceOf(SQLNonTransientConnectionException.class)
                .returns("08007", e -> ((SQLException) e).getSQLState());
        assertThat(node.keys()).containsOnly("1.7");
    }

    @Test
    void anInterruptedStatementDoesNotSettleItEither() throws Exception {
        var transport = connect("", node(HANG_UP, ok("[{\"error\":\"interrupted\",\"sqlite_code\":9}]")));

        assertThat(failureOf(transport, WRITE).getSQLState()).isEqualTo("08007");
    }

    @ParameterizedTest
    @CsvSource({
        "409, stopped, 57014",
        "400, refused, 0A000",
        "413, too_large, 54000",
        "401, '', 28000",
        "429, '', 08004",
        "503, unavailable, 08006",
        "503, '', 08006",
        "503, unknown, 08007",
        "500, '', 08007",
        "409, key_reused, HY000"
    })
    void aFirstRefusalHasItsState(int status, String code, String state) throws Exception {
        var transport = connect("failoverTimeout=0", node(failure(status, code)));

        assertThat(failureOf(transport, WRITE).getSQLState()).isEqualTo(state);
    }

    @Test
    void aQueryIsNeverInDoubtButAWriteBehindAProxyIs() throws Exception {
        var transport = connect("failoverTimeout=0", node(FROM_PROXY.formatted(503)));

        assertThat(failureOf(transport, "SELECT 1").getSQLState()).isEqualTo("08006");
        assertThat(failureOf(transport, WRITE).getSQLState()).isEqualTo("08007");
    }

    @Test
    void inventsNothingOfAPartialAnswer() throws Exception {
        var partial = "{\"results\":[%s{\"rows_affected\":3}],\"index\":7,\"repeated\":true,\"partial\":true}";
        var transport = connect("", node(http(200, partial.formatted("{},")), http(200, partial.formatted(""))));

        assertThat(transport.exchange(call(WRITE, WRITE)).run())
                .map(result -> ((Result.Done) result).rowsAffected())
                .containsExactly((long) Statement.SUCCESS_NO_INFO, 3L);
        assertThat(count(transport, WRITE)).isEqualTo(3);
        assertThat(failureOf(transport, WRITE + " RETURNING a").getSQLState()).isEqualTo("RQ001");
    }

    @Test
    @Tag("full")
    void leavesANodeThatHangsWhileALargeCallIsSent() throws Exception {
        var first = node(DONE);
        var transport = connect("connectTimeout=1s", first, node(DONE));
        first.frozen = true;

        assertThat(count(transport, WRITE + " ".repeat(20_000_000))).isEqualTo(1);
        assertThat(first.calls).isEmpty();
    }

    @Test
    void asksToStopUntilTheCallHasArrived() throws Exception {
        var node = node(SILENCE);
        node.onStop = number -> {
            if (number == 3) node.answer(failure(409, "stopped"));
            return http(number < 3 ? 404 : 202, "");
        };
        var exchange = connect("", node).exchange(call(WRITE));
        var cancelled = whenCalled(node, exchange::cancel);

        assertThat(catchThrowableOfType(SQLException.class, exchange::run).getSQLState())
                .isEqualTo("57014");
        assertThat(node.stops).hasValue(3);
        cancelled.get();
    }

    @Test
    void aWriteThatIsCancelledTooLateEndsAsUsual() throws Exception {
        var node = node(SILENCE);
        node.onStop = number -> {
            node.answer(DONE);
            return http(202, "");
        };
        var exchange = connect("", node).exchange(call(WRITE));
        var cancelled = whenCalled(node, exchange::cancel);

        assertThat(exchange.run()).singleElement().isInstanceOf(Result.Done.class);
        cancelled.get();
    }

    @Test
    void closeInterruptAndNetworkTimeoutEndAWait() throws Exception {
        var node = node(SILENCE);
        var transport = connect("", node);
        var interrupted = whenCalled(node, Thread.currentThread()::interrupt);
        assertThat((Throwable) failureOf(transport, WRITE))
                .hasMessageContaining("interrupted")
                .returns("08007", e -> ((SQLException) e).getSQLState());
        assertThat(Thread.interrupted()).isTrue();
        interrupted.get();

        transport.networkTimeout(Duration.ofMillis(100));
        assertThat((Throwable) failureOf(transport, "SELECT 1"))
                .isInstanceOf(SQLTimeoutException.class)
                .hasMessageContaining("network timeout");

        var other = node(SILENCE);
        var closing = connect("", other);
        var closed = whenCalled(other, closing::close);
        assertThat(failureOf(closing, "SELECT 1").getSQLState()).isEqualTo("08003");
        closed.get();
    }

    @Test
    void writesGoToTheLeaderAndReadsAtLevelNoneStay() throws Exception {
        var leader = node(DONE);
        var replica = node(naming(leader));
        var transport = connect("level=none&freshness=2s&freshnessStrict=true", replica);

        while (leader.calls.isEmpty()) count(transport, WRITE);
        count(transport, "SELECT 1");

        assertThat(leader.calls).hasSize(1);
        assertThat(replica.calls.get(replica.calls.size() - 1))
                .contains("?level=none&freshness=2000ms&freshness_strict ", "SELECT 1");
    }

    @Test
    @Tag("full")
    void aSlowQueryDoesNotDriveReadsAwayFromAReplica() throws Exception {
        var replica = node(SILENCE, DONE);
        var transport = connect("level=none", replica, node(DONE));
        var slow = List.of(new Sql("SELECT 1", List.of()));

        assertThatThrownBy(
                        transport.exchange(new Call(slow, Call.Mode.READ_ONLY, 0, 0, Duration.ofSeconds(1), false))
                                ::run)
                .isInstanceOf(SQLTimeoutException.class);
        count(transport, "SELECT 2");

        assertThat(replica.calls).hasSize(2);
        assertThat(replica.calls.get(0)).containsPattern("&timeout=\\d+ms&db_timeout=\\d+ms ");
    }

    @Test
    void aLeaderThatCannotBeReachedCostsNoTime() throws Exception {
        var leader = node(DONE);
        leader.greeting = SILENCE;
        var follower = node(naming(leader));
        var transport = connect("connectTimeout=1h", follower);

        while (leader.greetings.get() == 0) count(transport, WRITE);
        for (var i = 0; i < 20; i++) count(transport, WRITE);

        assertThat(leader.greetings).hasValue(1);
        assertThat(leader.calls).isEmpty();
    }

    @Test
    void followsNoLeaderToPlainHttpOrToTheLoopbackOfAnotherMachine() throws IOException {
        var remote = InetAddress.getByAddress(new byte[] {10, 0, 0, 1});

        assertThat(Client.leader("https://[fd00::1]:5", true, remote)).contains(new Address("fd00::1", 5));
        assertThat(Client.leader("http://b:5", true, remote)).isEmpty();
        assertThat(List.of("localhost", "127.0.0.1", "[::1]"))
                .allMatch(host ->
                        Client.leader("http://" + host + ":5", false, remote).isEmpty());
    }

    @Test
    void connectSkipsAndNamesANodeWithoutTheEndpoint() throws Exception {
        var old = node(DONE);
        old.greeting = http(404, "");

        assertThat(connect("", old, node(DONE)).serverVersion()).isEqualTo("v1");
        assertThatThrownBy(() -> connect("", old))
                .hasMessageContainingAll(old.address(), "has no /db/statements", "rqlite in Go");
    }

    @Test
    void theLoginTimeoutBoundsConnecting() throws Exception {
        var node = node(DONE);
        node.frozen = true;
        var settings = Settings.parse("jdbc:rqlite://" + node.address() + "?connectTimeout=1h", new Properties());

        assertThatThrownBy(() -> HttpTransport.connect(settings, Duration.ofMillis(200)))
                .isInstanceOf(SQLTimeoutException.class);
    }

    @Test
    void aStreamThatAlwaysBreaksAtOnePlaceComesToAnEnd() throws Exception {
        var broken =
                "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{\"results\":[{\"columns\":[{\"name\":\"a\"}],\"rows\":[[1],[2]";
        var call = new Call(
                List.of(new Sql("SELECT a FROM t", List.of())), Call.Mode.READ_WRITE, 0, 0, Duration.ZERO, true);
        var rows = ((Result.Done) connect("failoverTimeout=100ms", node(broken))
                        .exchange(call)
                        .run()
                        .get(0))
                .rows();

        assertThat(rows.next()).containsExactly(1L);
        assertThat(rows.next()).containsExactly(2L);
        assertThat(catchThrowableOfType(SQLException.class, rows::next).getSQLState())
                .isEqualTo("08006");
    }

    private interface Action {
        void run() throws SQLException;
    }

    private static Future<Boolean> whenCalled(ScriptedNode node, Action action) {
        var task = new FutureTask<>(() -> {
            Eventually.await(() -> !node.calls.isEmpty());
            action.run();
            return true;
        });
        new Thread(task).start();
        return task;
    }

    private static String naming(ScriptedNode leader) {
        return http(200, "{\"results\":[{}],\"index\":7,\"leader\":\"http://" + leader.address() + "\"}");
    }

    private ScriptedNode node(String... script) throws IOException {
        var node = new ScriptedNode(script);
        open.add(node);
        return node;
    }

    private HttpTransport connect(String options, ScriptedNode... nodes) throws SQLException {
        var addresses = Arrays.stream(nodes).map(ScriptedNode::address).collect(Collectors.joining(","));
        var transport = HttpTransport.connect(
                Settings.parse("jdbc:rqlite://" + addresses + "?" + options, new Properties()), Duration.ZERO);
        open.add(transport);
        return transport;
    }

    private static Call call(String... texts) {
        var statements =
                Arrays.stream(texts).map(text -> new Sql(text, List.of())).toList();
        return new Call(statements, Call.Mode.READ_WRITE, 0, 0, Duration.ZERO, false);
    }

    private static long count(Transport transport, String sql) throws SQLException {
        return ((Result.Done) transport.exchange(call(sql)).run().get(0)).rowsAffected();
    }

    private static SQLException failureOf(Transport transport, String sql) {
        return catchThrowableOfType(SQLException.class, () -> count(transport, sql));
    }
}
