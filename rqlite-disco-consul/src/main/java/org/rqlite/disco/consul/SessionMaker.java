// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.consul.SessionBehavior;
import io.vertx.ext.consul.SessionOptions;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.disco.config.TimeLeft;
import org.rqlite.disco.consul.ConsulConfig.Scope;

/// Makes sessions: of the least time that Consul takes, on the agent's own node or, in a datacenter that does not know
/// that, on one of its nodes.
///
/// @param http to Consul
/// @param scope where in Consul
record SessionMaker(ConsulHttp http, Scope scope) {
    /// The least that Consul takes unless told otherwise.
    static final Duration TTL = Duration.ofSeconds(10);

    // Consul tells these two in words only; agent/consul/session_endpoint.go and state/session.go
    private static final Pattern LEAST = Pattern.compile("Session TTL .*must be between \\[([0-9hms.]+)=");
    private static final String UNKNOWN_NODE = "Missing node registration";

    /// What came of it.
    sealed interface Outcome {}

    /// There is one.
    ///
    /// @param ttl how long it lives after a renewal at least; twice as long at most
    record Made(String id, Duration ttl) implements Outcome {}

    /// This client may make none.
    ///
    /// @param reason in Consul's words
    record Refused(String reason) implements Outcome {}

    Outcome make(TimeLeft left) throws CallFailedException {
        var options = new SessionOptions()
                .setName("rqlite")
                .setBehavior(SessionBehavior.DELETE)
                .setLockDelay(0)
                .toJson();
        return make(options, TTL, left);
    }

    private Outcome make(JsonObject options, Duration ttl, TimeLeft left) throws CallFailedException {
        options.put("TTL", ttl.toSeconds() + "s");
        var answer = http.ask(HttpMethod.PUT, "/v1/session/create", Map.of(), options.toBuffer(), left);
        if (answer.status() == 200) return new Made(answer.parsed(SessionMaker::id), ttl);
        if (answer.status() == 403) return new Refused(answer.words());
        var least = least(answer.words());
        if (least.filter(time -> time.compareTo(ttl) > 0).isPresent()) return make(options, least.get(), left);
        if (answer.words().contains(UNKNOWN_NODE) && scope.datacenter().isPresent() && !options.containsKey("Node")) {
            var node = anyNode(left);
            if (node.isEmpty()) return new Refused("its token is not allowed to read any node of the datacenter");
            // without checks: whether that node is well says nothing of this one
            return make(options.put("Node", node.get()).put("NodeChecks", new JsonArray()), ttl, left);
        }
        throw answer.unexpected();
    }

    private static String id(Buffer body) {
        return Json.text(body.toJsonObject(), "ID")
                .filter(made -> made.matches("[0-9A-Za-z-]{1,64}"))
                .orElseThrow(() -> new IllegalArgumentException("no session id"));
    }

    private static Optional<Duration> least(String words) {
        var found = LEAST.matcher(words);
        if (!found.find()) return Optional.empty();
        try {
            var least = Duration.parse("PT" + found.group(1));
            return Optional.of(Duration.ofSeconds(least.plusMillis(999).toSeconds()));
        } catch (DateTimeException _) { // another wording
            return Optional.empty();
        }
    }

    private Optional<String> anyNode(TimeLeft left) throws CallFailedException {
        var answer = http.ask(HttpMethod.GET, ConsulHttp.NODES, Map.of(), Buffer.buffer(), left);
        if (answer.status() != 200) throw answer.unexpected();
        return answer.parsed(body -> {
            var nodes = body.toJsonArray();
            return nodes.isEmpty() ? Optional.empty() : Json.text(Json.object(nodes, 0), "Node");
        });
    }
}
