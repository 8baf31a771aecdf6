// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Json;
import org.rqlite.testkit.Eventually;

/// `/db/changes` on one node.
@Timeout(120)
class FeedIT {
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new TestNode(folder.resolve("data"), "-changes-keep=1h").start();
    }

    @AfterAll
    static void stop() throws IOException {
        try (var stopped = node;
                var feed = new EventSource(node, "", "")) {
            assertThat(stopped.terminate()).isZero();
            assertThatThrownBy(feed::news).isInstanceOf(EOFException.class).hasMessage("store not open");
        }
    }

    private static String position() {
        return Json.parse(node.client().body("/db/query?position"))
                .at("position")
                .text();
    }

    @Test
    void tellsEachEntryAndGoesOnFromItsId() throws IOException {
        try (var feed = new EventSource(node, "", "")) {
            var start = feed.next().id();
            node.execute("CREATE TABLE t(z, a, m); INSERT INTO t VALUES(x'ff00', 1.0, 9e999)");
            node.execute("UPDATE t SET z = char(10), m = NULL");

            var first = feed.news();
            assertThat(first.data())
                    .matches("\\{\"index\":" + first.id().substring(9) + ",\"commit_timestamp\":\\d{13},\"events\":.*");
            assertThat(first.events()).isEqualTo("""
                    [{"op":"SCHEMA","sql":"CREATE TABLE t(z, a, m)"},\
                    {"op":"INSERT","table":"t","new_row_id":1,"after":{"a":1,"m":9e999,"z":"/wA="}}]""");
            try (var resumed = new EventSource(node, "exact&after=" + start, first.id())) {
                assertThat(resumed.news().events()).isEqualTo("""
                        [{"op":"UPDATE","table":"t","new_row_id":1,"old_row_id":1,\
                        "before":{"a":1.0,"m":9e999,"z":{"blob":"/wA="}},"after":{"a":1.0,"m":null,"z":"\\n"}}]""");
            }
        }
    }

    @Test
    void aLargeEntryComesInPartsOfTheChosenTables() throws IOException {
        node.execute("CREATE TABLE big(a); CREATE TABLE skipped(a)");
        try (var feed = new EventSource(node, "table=none&table=BIG&row_ids_only", "")) {
            node.execute("INSERT INTO skipped VALUES(1)");
            node.execute("INSERT INTO big VALUES(zeroblob(99000)), (zeroblob(99000)); INSERT INTO skipped VALUES(2)");

            for (var rowid = 1; rowid <= 2; rowid++) {
                var part = feed.news();
                assertThat(part.id()).isEmpty();
                assertThat(part.data())
                        .endsWith(
                                "[{\"op\":\"INSERT\",\"table\":\"big\",\"new_row_id\":" + rowid + "}],\"more\":true}");
            }
            var last = feed.news();
            assertThat(List.of(last.id(), last.events())).containsExactly(position(), "[]");
        }
    }

    @Test
    void aLoadResetsFeedsAndCaptureGoesOnC4() throws Exception {
        node.execute("CREATE TABLE loaded(a)");
        var before = position();
        try (var feed = new EventSource(node, "", "");
                var http = HttpClient.newHttpClient()) {
            var backup = http.send(node.client().get("/db/backup"), HttpResponse.BodyHandlers.ofByteArray());
            assertThat(backup.headers().firstValue("X-Rqlite-Position")).contains(before);
            var load = HttpRequest.newBuilder(URI.create("http://" + node.api() + "/db/load"))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(backup.body()));
            assertThat(node.client().ask(load.build()).orElseThrow().statusCode())
                    .isEqualTo(200);

            assertThat(feed.news().name()).isEqualTo("reset");
            assertThatThrownBy(feed::next).isInstanceOf(EOFException.class);
        }
        node.execute("INSERT INTO loaded VALUES(1)");
        assertThat(node.client().status("/db/changes?after=" + before)).isEqualTo(410);
        try (var feed = new EventSource(
                node,
                "",
                Json.parse(node.client().body("/db/changes?after=" + before))
                        .at("oldest")
                        .text())) {
            assertThat(feed.news().events()).contains("\"INSERT\",\"table\":\"loaded\"");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "after=soon, 400, is not a position",
        "after=, 400, is not a position",
        "table=, 400, the name of a table",
        "after=00000000-5, 410, another cluster",
        "after=0, 410, is older",
        "after=999999&timeout=50ms, 503, is ahead of this node"
    })
    void refusesWhatItCannotTell(String query, int status, String message) {
        var answer =
                node.client().ask(node.client().get("/db/changes?" + query)).orElseThrow();

        assertThat(answer.statusCode() + " " + answer.body())
                .startsWith(status + " ")
                .contains(message);
    }

    @Test
    @Tag("full")
    void aFeedEndsWhenItsUserMayNoLongerRead(@TempDir Path folder) throws IOException {
        var template = "[{\"username\":\"*\",\"perms\":[\"ready\",\"execute\",%s]}]";
        var users = Files.writeString(folder.resolve("users.json"), template.formatted("\"query\",\"status\""));
        try (var guarded = new TestNode(folder.resolve("data"), "-changes-keep=1h", "-auth=" + users).start();
                var feed = new EventSource(guarded, "", "")) {
            Files.writeString(users, template.formatted("\"query\""));
            Eventually.passes(
                    () -> assertThat(guarded.client().status("/status")).isEqualTo(401));
            guarded.execute("CREATE TABLE \"\"(a); INSERT INTO \"\" VALUES(1)");
            assertThat(feed.news().events()).contains("\"INSERT\",\"table\":\"\"");

            Files.writeString(users, template.formatted("\"status\""));
            Eventually.passes(
                    () -> assertThat(guarded.client().status("/status")).isEqualTo(200));
            guarded.execute("CREATE TABLE secret(a)");
            assertThatThrownBy(feed::news).isInstanceOf(EOFException.class).hasMessageContaining("users have changed");
        }
    }

    @Test
    void serves256FeedsAndForgetsClientsThatLeave() throws IOException {
        awaitNoFeed();
        var feeds = new ArrayList<EventSource>();
        try {
            while (feeds.size() < 256) feeds.add(new EventSource(node, "", ""));
            assertThat(node.client().body("/db/changes")).contains("too many change feeds");

            node.execute("CREATE TABLE many(a)");

            for (var feed : feeds) assertThat(feed.news().events()).contains("CREATE TABLE many(a)");
        } finally {
            feeds.forEach(EventSource::close);
        }
        awaitNoFeed();
    }

    private static void awaitNoFeed() {
        Eventually.passes(() -> assertThat(node.client().body("/metrics")).contains("\nrqlite_changes_feeds 0\n"));
    }
}
