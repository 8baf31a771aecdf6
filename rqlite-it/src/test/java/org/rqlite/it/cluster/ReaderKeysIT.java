// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Eventually;

/// A user who may only read takes no slot for a key, and so cannot push the keys of others out.
class ReaderKeysIT {
    private static final String USERS = "[{\"username\":\"*\",\"perms\":[\"ready\",\"status\",\"%s\"]}]";
    private static final String READ = "{\"statements\":[{\"sql\":\"SELECT 1\"}]}";
    private static final String WRITE = "{\"statements\":[{\"sql\":\"CREATE TABLE t(a)\"}]}";
    private static final String SECOND = "reader.2.0";

    @Test
    void r1NoRequestOfAReaderTakesASlot(@TempDir Path folder) throws IOException {
        var users = Files.writeString(folder.resolve("users.json"), USERS.formatted("query"));
        try (var node = new TestNode(folder.resolve("data"), "-auth", users.toString()).start()) {
            var client = node.client();
            for (var path : List.of("/db/query", "/db/request", "/db/execute", "/db/load")) {
                var _ = post(client, path + "?level=strong", "[\"SELECT 1\"]", SECOND);
            }
            for (var body : List.of(READ, WRITE)) {
                assertThat(post(client, "/db/statements?level=strong", body, SECOND))
                        .contains("results");
                var begun = Json.parse(post(client, "/db/tx?level=strong", body, SECOND));
                var commit = "/db/tx/" + begun.at("tx").text() + "/commit";
                assertThat(post(client, commit, "", SECOND)).doesNotContain("error");
                assertThat(post(client, commit, "", SECOND)).contains("\"code\":\"lost\"");
            }
            var ofUnknown = post(client, "/db/tx/w0/commit", "", SECOND);

            Files.writeString(users, USERS.formatted("all"));
            Eventually.passes(() -> assertThat(client.told("POST /db/request", "[\"SELECT 1\"]"))
                    .startsWith("200"));

            // a slot with the second number would refuse the first
            assertThat(post(client, "/db/statements", WRITE, "reader.1.0"))
                    .startsWith("{\"results\":[{\"rows_affected\":0}]");
            assertThat(ofUnknown).contains("\"code\":\"unknown\"", "needs the permission execute");
        }
    }

    private static String post(SqlClient client, String path, String body, String key) {
        var request =
                client.request(path).header("Idempotency-Key", key).POST(HttpRequest.BodyPublishers.ofString(body));
        return client.ask(request.build()).orElseThrow().body();
    }
}
