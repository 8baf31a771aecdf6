// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.rqlite.disco.config.JsonDocument;
import org.rqlite.formation.join.ApiClient;
import org.rqlite.formation.join.JoinTarget;

/// What the HTTP API of a node tells of the node.
///
/// @param nodeId its id
/// @param incarnation of its data directory; empty if it does not tell, as rqlite does not
/// @param cluster its cluster's id; empty if it is in none or does not tell
/// @param skew how much its clock is ahead of this machine's, to the second
record ApiVisit(String nodeId, String incarnation, String cluster, Duration skew) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int ANSWER_SIZE_MAX = 1 << 20;

    /// @param body empty unless the status is 200
    private record Answer(Optional<JsonDocument> body, Duration skew) {
        static final Answer NONE = new Answer(Optional.empty(), Duration.ZERO);

        Optional<String> text() {
            return body.flatMap(JsonDocument::text);
        }
    }

    /// Asks; empty if it is not the API of a node.
    static Optional<ApiVisit> of(ApiClient client, String api) {
        var answer = get(client, api, "/status?key=store.node_id");
        return answer.text()
                .map(id -> new ApiVisit(
                        id,
                        get(client, api, "/status?key=store.incarnation").text().orElse(""),
                        get(client, api, "/status?key=store.cluster_id").text().orElse(""),
                        answer.skew()));
    }

    /// How much the clock behind an API is ahead; a refusal tells it, too. Zero if nobody answers.
    static Duration skew(ApiClient client, String api) {
        return get(client, api, "/status?key=cluster.addr").skew();
    }

    /// The id of the leader that a node knows; empty if it knows none.
    static Optional<String> leaderId(ApiClient client, String api) {
        return get(client, api, "/status?key=store.leader.node_id").text().filter(id -> !id.isEmpty());
    }

    /// The node-to-node addresses of all members that a node knows; none if it does not tell.
    static List<String> members(ApiClient client, String api) {
        return get(client, api, "/nodes?nonvoters&timeout=1s").body().stream()
                .flatMap(nodes -> nodes.values().stream())
                .flatMap(node -> node.text("addr").stream())
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /// What the last comparison of all databases found; empty if nobody tells.
    static Optional<JsonDocument> verification(ApiClient client, String api) {
        return get(client, api, "/debug/verify").body();
    }

    /// Asks at the first address of the host that answers.
    private static Answer get(ApiClient client, String api, String path) {
        var urls = JoinTarget.parse(api)
                .map(target -> target instanceof JoinTarget.Url url ? url.urls() : List.of(api))
                .orElse(List.of(api));
        for (var url : urls) {
            try {
                return get(client, url + path);
            } catch (IOException | IllegalArgumentException _) { // the next address may answer
            }
        }
        return Answer.NONE;
    }

    private static Answer get(ApiClient client, String url) throws IOException {
        var connection = client.open(url, TIMEOUT);
        try {
            var status = connection.getResponseCode();
            var date = connection.getDate();
            var skew = date == 0 ? Duration.ZERO : Duration.between(Instant.now(), Instant.ofEpochMilli(date));
            if (status != 200) return new Answer(Optional.empty(), skew);
            try (var body = connection.getInputStream()) {
                var text = new String(body.readNBytes(ANSWER_SIZE_MAX), StandardCharsets.UTF_8);
                return new Answer(JsonDocument.parse(text), skew);
            }
        } finally {
            connection.disconnect();
        }
    }
}
