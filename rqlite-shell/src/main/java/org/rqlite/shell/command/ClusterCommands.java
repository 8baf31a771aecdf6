// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.WholeFile;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.http.Response;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.output.Trees;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;

/// The commands that look at the nodes and steer them.
final class ClusterCommands {
    private final Client client;
    private final Screen screen;
    private final Results results;

    ClusterCommands(Client client, Screen screen, Results results) {
        this.client = client;
        this.screen = screen;
        this.results = results;
    }

    private Value get(String target) {
        return client.send(Request.get(target)).json();
    }

    private Response post(String target, String json) {
        return client.send(Request.post(Request.Kind.ACTION, target, json)).successful();
    }

    /// @param key empty, the name of a member, or a path such as `store.raft`
    void tree(String target, String key) {
        var whole = get(target);
        var part = whole;
        for (var name : whole.member(key).isNull() ? key.split("\\.", -1) : new String[] {key})
            part = part.member(name);
        if (!key.isEmpty() && part.isNull() && !screen.isPiped())
            throw new ShellException("no key " + key + "; the keys are "
                    + String.join(", ", whole.members().keySet()));
        show(key.isEmpty() ? whole : new Value.Members(Map.of(key, part)));
    }

    private void show(Value object) {
        results.page(out -> Trees.members(out, object));
    }

    void leader() {
        var members = new HashMap<>(get("nodes").members());
        members.values().removeIf(member -> !member.member("leader").isTrue());
        if (members.isEmpty()) throw new ShellException("no leader found");
        show(new Value.Members(members));
    }

    void nodes(String argument) {
        if (screen.isPiped()) {
            show(get(argument.isEmpty() ? "nodes" : "nodes?nonvoters"));
            return;
        }
        var all = get("nodes?nonvoters&timeout=3s");
        client.nodes().learn(all);
        var members = new TreeMap<>(all.members());
        // the leader is asked first, so that writes in the meantime do not count as lag
        var committed = members.keySet().stream()
                .filter(id -> all.member(id).member("leader").isTrue())
                .map(id -> raft(id, all.member(id)).member("commit_index"))
                .findFirst()
                .orElse(Value.NULL);
        var rows = new ArrayList<List<Value>>();
        members.forEach((id, member) -> {
            var applied = raft(id, member).member("applied_index");
            var role = member.member("voter").isTrue() ? "follower" : "read replica";
            rows.add(List.of(
                    new Value.Text(id),
                    new Value.Text(member.member("leader").isTrue() ? "leader" : role),
                    new Value.Text(member.member("reachable").isTrue() ? "yes" : "no"),
                    applied.isNull() || committed.isNull()
                            ? Value.NULL
                            : Value.of(Math.max(0, committed.whole() - applied.whole())),
                    member.member("api_addr"),
                    member.member("version")));
        });
        results.table(List.of("id", "role", "reachable", "lag", "api", "version"), rows);
    }

    private Value raft(String id, Value member) {
        if (!member.member("reachable").isTrue()) return Value.NULL;
        try (var response = client.sendTo(member.member("api_addr").text(), Request.get("status?key=store"))) {
            var store = response.peek();
            return store.member("node_id").text().equals(id) ? store.member("raft") : Value.NULL;
        } catch (IOException _) {
            return Value.NULL;
        }
    }

    void running() {
        var requests = new LinkedHashMap<String, List<Value>>();
        for (var target : List.of("db/running", "db/running?leader&timeout=5s")) {
            try (var response = supported(Request.get(target))) {
                if (response.status() == 503) screen.notice("The leader's requests are missing: " + response.message());
                else addRequests(response.json(), requests);
            }
        }
        results.table(List.of("id", "seconds", "client", "kind", "sql"), List.copyOf(requests.values()));
    }

    private void addRequests(Value answer, Map<String, List<Value>> requests) {
        var listed = answer.member("requests").items();
        long total = answer.member("total").whole();
        if (total > listed.size())
            screen.notice(
                    "Node " + answer.member("node").text() + " lists only the oldest of its " + total + " requests.");
        for (var request : listed) {
            var user = request.member("user").text();
            var transaction = request.member("transaction");
            requests.putIfAbsent(
                    request.member("id").text(),
                    List.of(
                            request.member("id"),
                            new Value.Literal(String.format(
                                    Locale.ROOT,
                                    "%.1f",
                                    Double.parseDouble(request.member("age").textOr("0")))),
                            new Value.Text((user.isEmpty() ? "" : user + "@")
                                    + request.member("client").text()),
                            transaction.isNull()
                                    ? request.member("kind")
                                    : new Value.Text("transaction, " + transaction.text()),
                            request.member("sql")));
        }
    }

    void cancel(String id) {
        try (var response = supported(Request.delete("db/running/" + Request.encoded(id), ""))) {
            if (response.status() == 404)
                throw new ShellException("no request " + id + ": it may have ended, see .running");
            response.successful();
            screen.report("The request was asked to stop.");
        }
    }

    void verify() {
        var outcome = supported(Request.post(Request.Kind.READ, "debug/verify?wait&timeout=24h", "")
                        .untimed())
                .json();
        var state = outcome.member("state").text();
        if (state.equals("equal")) {
            screen.out().line("All nodes have the same data.");
            return;
        }
        show(outcome);
        throw new ShellException("the state of the comparison is " + state + ": see docs/operating/verification.md");
    }

    private Response supported(Request request) {
        var response = client.send(request);
        if (response.status() != 404 || response.message().startsWith("no such request")) return response;
        response.close();
        throw new ShellException("the node runs version " + client.version() + ", which does not support this command");
    }

    boolean ready() {
        try (var response = client.send(Request.get("readyz"))) {
            screen.out().line(response.status() == 200 ? "ready" : "not ready");
            if (response.status() != 200) screen.notice(response.refusal().text());
            return response.status() == 200;
        }
    }

    void extensions() {
        try (var response = client.send(Request.get("status?key=extensions"))) {
            if (response.status() != 404)
                response.json()
                        .member("names")
                        .items()
                        .forEach(name -> screen.out().line(name.text()));
        }
    }

    void reap() {
        var counts = post("reap", "").json();
        screen.report("snapshots reaped: " + counts.member("snapshots_reaped").whole() + ", WALs checkpointed: "
                + counts.member("wals_checkpointed").whole());
    }

    void snapshot(String trailing) {
        if (!trailing.matches("\\d{0,18}")) throw new ShellException("invalid trailing logs value: " + trailing);
        post("snapshot?trailing_logs=" + (trailing.isEmpty() ? "0" : trailing), "")
                .close();
    }

    void stepDown(String id) {
        post("leader?wait=true", id.isEmpty() ? "" : "{\"id\":" + Json.quoted(id) + "}")
                .close();
    }

    void remove(String id) {
        client.send(Request.delete("remove", "{\"id\":" + Json.quoted(id) + "}"))
                .successful()
                .close();
    }

    void sysdump(Words arguments) {
        var file = Words.path(arguments.required("an output file for the sysdump"));
        var urls = get("nodes").members().values().stream()
                .map(member -> member.member("api_addr").text())
                .filter(url -> !url.isEmpty())
                .toList();
        WholeFile.write(file, out -> {
            for (var url : urls) {
                for (var target : List.of("status?pretty", "nodes?pretty", "readyz", "debug/vars")) {
                    var section =
                            "\n" + "=".repeat(41) + "\nURL: " + url + "/" + target + "\nStatus: " + page(url, target);
                    out.write(section.getBytes(UTF_8));
                }
            }
        });
    }

    private String page(String url, String target) {
        try (var response = client.sendTo(url, Request.get(target))) {
            return response.statusLine() + "\n\n" + new String(response.readNBytes(16 << 20), UTF_8);
        } catch (IOException e) {
            return ShellException.reason(e) + "\n\n";
        }
    }
}
