// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rqlite.server.flags.JoinTarget;
import org.rqlite.server.security.ApiClient;

/// What the HTTP API of a node tells of the node.
///
/// @param nodeId its id
/// @param incarnation of its data folder; empty if it does not tell, as rqlite does not
/// @param cluster its cluster's id; empty if it is in none or does not tell
/// @param skew how much its clock is ahead of this machine's, to the second
record ApiVisit(String nodeId, String incarnation, String cluster, Duration skew) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int ANSWER_MAX = 1024;
    private static final int LIST_MAX = 64 * 1024; // hundreds of nodes
    private static final Pattern ADDRESS = Pattern.compile("\"addr\"\\s*:\\s*\"([^\"\\\\]{1,300})\"");
    private static final Pattern TEXT = Pattern.compile("\\s*\"([^\"\\\\]{0,300})\"\\s*");

    /// Asks; empty if it is not the API of a node.
    static Optional<ApiVisit> of(ApiClient client, String url) {
        try {
            var answered = new long[1];
            var id = ask(client, url, "store.node_id", answered);
            if (id.isEmpty()) return Optional.empty();
            var skew = skew(answered[0]);
            return Optional.of(new ApiVisit(
                    id.get(),
                    ask(client, url, "store.incarnation", answered).orElse(""),
                    ask(client, url, "store.cluster_id", answered).orElse(""),
                    skew));
        } catch (IOException | IllegalArgumentException _) { // then it is none
            return Optional.empty();
        }
    }

    /// How much the clock behind an API is ahead; a refusal tells it, too. Zero if nobody answers.
    static Duration skew(ApiClient client, String url) {
        var answered = new long[1];
        try {
            var _ = ask(client, url, "cluster.addr", answered);
            return skew(answered[0]);
        } catch (IOException | IllegalArgumentException _) {
            return Duration.ZERO;
        }
    }

    private static Duration skew(long millis) {
        return millis == 0 ? Duration.ZERO : Duration.between(Instant.now(), Instant.ofEpochMilli(millis));
    }

    /// The id of the leader that a node knows; empty if it knows none.
    static Optional<String> leaderId(ApiClient client, String url) {
        try {
            return ask(client, url, "store.leader.node_id", new long[1]).filter(id -> !id.isEmpty());
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// The node-to-node addresses of all members that a node knows; none if it does not tell.
    static List<String> members(ApiClient client, String url) {
        try {
            return get(client, url, "/nodes?nonvoters&timeout=1s", LIST_MAX, new long[1])
                    .map(body -> ADDRESS.matcher(body).results().map(found -> found.group(1)))
                    .map(Stream::toList)
                    .orElse(List.of());
        } catch (IOException | IllegalArgumentException _) {
            return List.of();
        }
    }

    /// What the last comparison of all databases found, as `/debug/verify` says it; empty if nobody tells.
    static Optional<String> verification(ApiClient client, String url) {
        try {
            return get(client, url, "/debug/verify", LIST_MAX, new long[1]);
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> ask(ApiClient client, String url, String key, long[] date) throws IOException {
        return get(client, url, "/status?key=" + key, ANSWER_MAX, date)
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(text -> text.group(1));
    }

    /// At the first address of the host that answers.
    private static Optional<String> get(ApiClient client, String api, String path, int most, long[] date)
            throws IOException {
        var urls = JoinTarget.parse(api)
                .filter(target -> target instanceof JoinTarget.Url url && !url.tls())
                .map(target -> target.address().urls())
                .orElse(List.of(api));
        for (var url : urls.subList(0, urls.size() - 1)) {
            try {
                return get(client, url + path, most, date);
            } catch (IOException _) { // the next
            }
        }
        return get(client, urls.getLast() + path, most, date);
    }

    private static Optional<String> get(ApiClient client, String url, int most, long[] date) throws IOException {
        var connection = client.open(url, TIMEOUT);
        try {
            var status = connection.getResponseCode();
            date[0] = connection.getDate();
            if (status != 200) return Optional.empty();
            try (var body = connection.getInputStream()) {
                return Optional.of(new String(body.readNBytes(most), StandardCharsets.UTF_8));
            }
        } finally {
            connection.disconnect();
        }
    }
}
