// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Eventually;

/// `/db/statements` and `Idempotency-Key` as a client sees them. In bodies and answers `^` stands for a double quote.
class StatementsIT {
    private static final String ROUTE = "/db/statements";
    private static final String UUID = "8e03978e-40d5-43e8-bc93-6894a57f9324";
    private static final String ENDLESS =
            "WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT max(x) FROM r";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static LocalCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = LocalCluster.start(folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void makeTable() {
        cluster.clean();
        run("CREATE TABLE t(id INTEGER PRIMARY KEY, a UNIQUE, d DATETIME, b BOOLEAN)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1",
                "1.0",
                "-0.0",
                "9e999",
                "-9e999",
                "4.9E-324",
                "-9223372036854775808",
                "null",
                "^^",
                "^x'ab'^",
                "^2020-01-01 00:00:00^",
                "{^blob^:^/wA=^}",
                "{^blob^:^^}"
            })
    void aValueComesBackAsItWasSentOnEachWay(String value) {
        var insert = "{^statements^:[{^sql^:^INSERT INTO t(a) VALUES(?) RETURNING a^,^args^:[" + value + "]}]}";
        var rows = "{^columns^:[{^name^:^a^,^table^:^t^}],^rows^:[[" + value + "]]";

        assertThat(post(cluster.follower(), ROUTE, insert)).isEqualTo(results(rows + ",^rows_affected^:1,^rowid^:1}"));
        for (var level : List.of("weak", "linearizable", "strong")) {
            for (var node : List.of(cluster.leader(), cluster.follower())) {
                assertThat(post(node, ROUTE + "?level=" + level, body("SELECT a FROM t; -- all")))
                        .isEqualTo(results(rows + "}"));
            }
        }
    }

    @Test
    void noValueIsConvertedByTheTypeOfItsColumn() {
        run("INSERT INTO t(d, b) VALUES('2020-01-01 00:00:00', 1), (1600000000, 2)");

        assertThat(run("SELECT d, b FROM t")).contains("^rows^:[[^2020-01-01 00:00:00^,1],[1600000000,2]]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "CREATE TABLE log(x); CREATE TRIGGER l BEFORE INSERT ON t BEGIN INSERT INTO log VALUES(1), (2); END"
            })
    void eachResultTellsOnlyWhatItsOwnTextHasChanged(String trigger) {
        run(trigger, "CREATE TABLE w(k PRIMARY KEY) WITHOUT ROWID");

        assertThat(run(
                        "INSERT INTO t(a) VALUES(1), (2)",
                        "INSERT OR IGNORE INTO t(a) VALUES(1)",
                        "CREATE TABLE x(a)",
                        "",
                        "INSERT INTO w VALUES(1)",
                        "UPDATE t SET b = 1; DELETE FROM w",
                        "INSERT INTO x(rowid) VALUES(2)"))
                .isEqualTo(
                        results(
                                "{^rows_affected^:2,^rowid^:2},{^rows_affected^:0},{^rows_affected^:0},{^rows_affected^:0},{^rows_affected^:1},{^rows_affected^:3},{^rows_affected^:1,^rowid^:2}"));
    }

    @ParameterizedTest
    @CsvSource({"'',1", "?transaction,0"})
    void aCallStopsAtItsFirstFailure(String parameters, int rows) {
        var insert = "INSERT INTO t(a) VALUES(1)";

        assertThat(post(cluster.follower(), ROUTE + parameters, body(insert, insert, "INSERT INTO t(a) VALUES(2)")))
                .isEqualTo(results(
                        "{^rows_affected^:1,^rowid^:1},{^error^:^UNIQUE constraint failed: t.a^,^sqlite_code^:2067}"));
        assertThat(run("SELECT count(*) FROM t", "SELECT nothing", "SELECT 1"))
                .contains("^rows^:[[" + rows + "]]")
                .endsWith("^sqlite_code^:1}]}");
    }

    @Test
    void anErrorMayFollowRowsThatHaveLeft() {
        var answer = run(
                "WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT iif(x < 300000, x, json('{')) FROM r");

        assertThat(answer).startsWith("200 ").endsWith("[299999]],^error^:^malformed JSON^,^sqlite_code^:1}]}");
    }

    @Test
    void aWriteWhoseRowsAreTooManyChangesNothing() {
        assertThat(run("INSERT INTO t(a) VALUES(1), (2), (3) RETURNING zeroblob(30000000)"))
                .contains("result exceeds 64 MB");
        assertThat(run("SELECT count(*) FROM t")).contains("^rows^:[[0]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT last_insert_rowid() AS a                        | ^last_insert_id^:41 | ^rows^:[[41]]}
            INSERT INTO t(a) VALUES(last_insert_rowid()) RETURNING a | ^last_insert_id^:42 | ^rows^:[[42]],
            WITH RECURSIVE r(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM r) SELECT x FROM r | ^max_rows^:2 | ^rows^:[[1],[2]]}
            INSERT INTO t(a) VALUES(1), (2) RETURNING a            | ^max_rows^:1        | ^rows^:[[1]],^rows_affected^:2
            INSERT INTO t(a) VALUES(?) RETURNING d                 | ^mode^:^describe^   | [{^name^:^d^,^type^:^DATETIME^,^table^:^t^}],^rows^:[]}
            DELETE FROM t                                          | ^mode^:^read^       | ^sqlite_code^:8}
            PRAGMA foreign_keys = ON                               | ^mode^:^read^       | ^sqlite_code^:8}
            SELECT ?                                               | ^mode^:^write^      | takes 1, but has 0^,^sqlite_code^:25}
            DELETE FROM t WHERE a = ?                              | ^mode^:^write^      | takes 1, but has 0^,^sqlite_code^:25}
            """)
    void settingsHoldOnReadersAndInTheLog(String sql, String setting, String expected) {
        for (var level : List.of("weak", "strong")) {
            run("DELETE FROM t");

            assertThat(post(
                            cluster.follower(),
                            ROUTE + "?level=" + level,
                            "{" + setting + "," + body(sql).substring(1)))
                    .contains(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [^SELECT 1^]                                                 | the body must be an object
            {}                                                           | ^statements^ is missing
            {^statements^:[],^statements^:[]}                            | ^statements^ is given twice
            {^statements^:[]} {}                                         | the body goes on
            {^statements^:[],^maxrows^:1}                                | unknown member ^maxrows^
            {^statements^:[],^max_rows^:-1}                              | ^max_rows^ must be an integer from 0
            {^statements^:[],^last_insert_id^:9223372036854775807}       | ^last_insert_id^ must be an integer
            {^statements^:[],^mode^:^fast^}                              | ^mode^ must be write, read or describe
            {^statements^:[^SELECT 1^]}                                  | each statement must be an object
            {^statements^:[{^args^:[]}]}                                 | a statement has no ^sql^
            {^statements^:[{^sql^:^^,^args^:[true]}]}                    | an argument must be null
            {^statements^:[{^sql^:^^,^args^:[9223372036854775808]}]}     | an integer must fit into 64 bits
            {^statements^:[{^sql^:^^,^args^:[{^blob^:^*^}]}]}            | a blob must be written as
            {^statements^:[{^sql^:^^                                     | invalid JSON body
            """)
    void aMalformedBodyIsRefusedWithItsFault(String body, String fault) {
        assertThat(post(cluster.leader(), ROUTE, body)).startsWith("400 " + fault);
    }

    @Test
    void aFollowerNamesTheLeaderAndAFaultHasACode() {
        assertThat(send(cluster.follower(), "POST", ROUTE, body(), "").join())
                .matches("200 \\{.results.:\\[],.index.:[1-9]\\d*,.leader.:.http://.*");
        assertThat(run("ATTACH 'x' AS x"))
                .isEqualTo(
                        "400 {^error^:^ATTACH and DETACH are not supported: a node serves one database^,^code^:^refused^}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a | /db/statements         | {^statements^:[{^sql^:^INSERT INTO t(b) VALUES(%d)^}]} | ^repeated^:true
            b | /db/execute            | [^INSERT INTO t(b) VALUES(%d)^]                        | ^rows_affected^:1}],^repeated^:true
            c | /db/request            | [^INSERT INTO t(b) VALUES(%d)^,^SELECT 7^]             | [[7]]}],^repeated^:true
            d | /db/load               | INSERT INTO t(b) VALUES(%d)                            | ^repeated^:true
            e | /db/execute?queue&wait | [^INSERT INTO t(b) VALUES(%d)^]                        | {^results^:[],^sequence_number^
            """)
    void r1AWriteWithAKeyRunsOnceOnEachRoute(String name, String route, String body, String repeated) {
        assertThat(post(cluster.leader(), route, body.formatted(1), name + ".5.0"))
                .startsWith("200")
                .doesNotContain("repeated");

        assertThat(post(cluster.follower(), route, body.formatted(1), "\"" + name + ".5.0\""))
                .contains(repeated);
        assertThat(post(cluster.follower(), route, body.formatted(2), name + ".5.0"))
                .contains("was used for a different request");
        assertThat(post(cluster.follower(), route, body.formatted(1), name + ".4.0"))
                .contains("has expired")
                .startsWith(route.contains("queue") ? "200" : "409");
        assertThat(run("SELECT count(*) FROM t")).contains("^rows^:[[1]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /db/statements         | {^statements^:[{^sql^:^INSERT INTO t(b) VALUES(%d)^}]}
            /db/execute            | [^INSERT INTO t(b) VALUES(%d)^]
            /db/request            | [^INSERT INTO t(b) VALUES(%d)^,^SELECT 7^]
            /db/load               | INSERT INTO t(b) VALUES(%d)
            /db/execute?queue&wait | [^INSERT INTO t(b) VALUES(%d)^]
            """)
    void aValueThatIsNoKeyIsIgnoredOnEachRoute(String route, String body) {
        var values = List.of(
                UUID,
                '"' + UUID + '"',
                UUID + "\n" + UUID,
                " ",
                "\"",
                ",",
                "x".repeat(4000) + ".1.0",
                "x.0.0",
                "x.6.-1",
                "~x.6.0",
                "x.6.0.0",
                "x.99999999999999999999.0");

        for (var value : values) {
            assertThat(List.of(
                            post(cluster.leader(), route, body.formatted(1), value),
                            post(cluster.follower(), route, body.formatted(1), value),
                            post(cluster.follower(), route, body.formatted(2), value)))
                    .as(value)
                    .allSatisfy(answer -> assertThat(answer).startsWith("200").doesNotContain("error", "repeated"));
        }

        assertThat(run("SELECT count(*) FROM t")).contains("^rows^:[[" + 3 * values.size() + "]]");
    }

    @Test
    void r1AKeyCountsBesideTheValueOfAGateway() {
        var insert = body("INSERT INTO t(b) VALUES(1)");
        post(cluster.leader(), ROUTE, insert, "beside.1.0");

        for (var values : List.of(UUID + "\nbeside.1.0", "beside.1.0\n" + UUID, UUID + ", \"beside.1.0\"")) {
            assertThat(post(cluster.follower(), ROUTE, insert, values)).contains("^repeated^:true");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDLESS, "INSERT INTO t(a) " + ENDLESS})
    void aClientCancelsItsOwnCallByItsKey(String sql) {
        var node = cluster.follower();
        var key = "cancel" + sql.length() + ".1.0";
        var call = send(node, "POST", ROUTE, body(sql), key);

        assertThat(send(node, "DELETE", ROUTE, "", "other.1.0").join()).startsWith("404");
        Eventually.await(
                Duration.ofSeconds(30),
                () -> "not found",
                () -> send(node, "DELETE", ROUTE, "", key).join().startsWith("202"));

        assertThat(call.join()).contains("stopped: cancelled by its client");
    }

    private static String run(String... sql) {
        return post(cluster.leader(), ROUTE, body(sql));
    }

    private static String body(String... sql) {
        return "{^statements^:["
                + String.join(
                        ",",
                        List.of(sql).stream()
                                .map(text -> "{^sql^:^" + text + "^}")
                                .toList()) + "]}";
    }

    private static String results(String results) {
        return "200 {^results^:[" + results + "]}";
    }

    private static String post(LocalNode node, String target, String body) {
        return post(node, target, body, "");
    }

    /// The status and the answer, without index and leader.
    private static String post(LocalNode node, String target, String body, String key) {
        return send(node, "POST", target, body, key).join().replaceAll(",.index.:\\d+(,.leader.:.[^^]*.)?", "");
    }

    private static CompletableFuture<String> send(
            LocalNode node, String method, String target, String body, String key) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.address().getPort() + target))
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('^', '"')));
        key.lines().forEach(value -> request.header("Idempotency-Key", value));
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(answer -> answer.statusCode() + " " + answer.body().replace('"', '^'));
    }
}
