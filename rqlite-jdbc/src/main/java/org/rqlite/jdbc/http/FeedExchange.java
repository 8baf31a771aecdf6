// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientConnectionException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.change.ChangeEvent;
import org.rqlite.jdbc.change.ChangeSet;
import org.rqlite.jdbc.json.JsonReader;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.transport.Follower;

/// One request to `/db/changes`, and the server-sent events of its answer.
record FeedExchange(Client client, Follower follower) {
    private static final long SILENCE_NANOS_MAX = 25_000_000_000L; // a node speaks every ten seconds
    private static final int REFUSAL_BYTES_MAX = 2000;

    /// As [org.rqlite.jdbc.transport.Transport#follow].
    String run() throws SQLException {
        var node = client.any();
        try (var link = client.links().open(node, client.connectNanos())) {
            var response = link.send(target(), client.headers(), new byte[0], silentNanos -> {
                if (follower.isClosed()) throw new IOException("the feed is closed");
                if (silentNanos > SILENCE_NANOS_MAX) throw Client.silence(SILENCE_NANOS_MAX);
            });
            return response.status() == 200
                    ? events(new BufferedReader(new InputStreamReader(response, UTF_8)))
                    : refused(response);
        } catch (IOException e) {
            if (client.links().isClosed())
                throw new SQLNonTransientConnectionException("the connection is closed", "08003", e);
            client.failed(node, e);
            throw new SQLTransientConnectionException(node + ": " + Errors.describe(e), "08006", e);
        }
    }

    private String target() {
        var target = new StringBuilder("GET /db/changes?exact&timeout=5s");
        if (!follower.position().isEmpty())
            target.append("&after=").append(URLEncoder.encode(follower.position(), UTF_8));
        for (var table : follower.tables()) target.append("&table=").append(URLEncoder.encode(table, UTF_8));
        return target.toString();
    }

    private static String refused(Response response) throws IOException, SQLException {
        var body = new String(response.readNBytes(REFUSAL_BYTES_MAX), UTF_8);
        var text = body.startsWith("{") ? member(body, "error") : "HTTP status " + response.status();
        return switch (response.status()) {
            case 410 -> text;
            case 409 -> throw new SQLNonTransientException(text, Follower.OFF);
            case 401, 403 ->
                throw new SQLInvalidAuthorizationSpecException(
                        "the user or the password is wrong or missing, or the user lacks the permission query",
                        "28000");
            default -> throw new IOException(text);
        };
    }

    private String events(BufferedReader lines) throws IOException {
        var fields = new HashMap<String, String>();
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            var colon = line.indexOf(": ");
            if (colon == 0) throw new EOFException(line.substring(2)); // the node's reason for ending
            if (colon > 0) fields.put(line.substring(0, colon), line.substring(colon + 2));
            if (!line.isEmpty()) continue;
            var event = fields.getOrDefault("event", "");
            var data = fields.getOrDefault("data", "");
            var id = Optional.ofNullable(fields.get("id"));
            if (event.equals("reset")) return member(data, "reason");
            if (event.equals("change")) follower.changed(changes(json(data), id));
            else id.ifPresent(follower::reached);
            fields.clear();
        }
        throw new EOFException("the node has ended the feed");
    }

    private static JsonReader json(String object) throws IOException {
        var json = new JsonReader(new ByteArrayInputStream(object.getBytes(UTF_8)));
        json.beginObject();
        return json;
    }

    private static String member(String object, String name) throws IOException {
        for (var json = json(object); json.hasMember(); json.skip())
            if (json.name().equals(name)) return json.string();
        throw new MalformedJsonException("the member " + name);
    }

    private static ChangeSet changes(JsonReader json, Optional<String> position) throws IOException {
        var events = new ArrayList<ChangeEvent>();
        var millis = 0L;
        while (json.hasMember()) {
            switch (json.name()) {
                case "commit_timestamp" -> millis = json.integer();
                case "events" -> {
                    json.beginArray();
                    while (json.hasItem()) events.add(event(json));
                }
                default -> json.skip();
            }
        }
        return new ChangeSet(events, Instant.ofEpochMilli(millis), position);
    }

    private static ChangeEvent event(JsonReader json) throws IOException {
        var texts = new HashMap<String, String>();
        var rowids = new HashMap<String, Long>();
        Map<String, @Nullable Object> before = new LinkedHashMap<>();
        Map<String, @Nullable Object> after = new LinkedHashMap<>();
        json.beginObject();
        while (json.hasMember()) {
            var name = json.name();
            switch (name) {
                case "op", "table", "sql", "error" -> texts.put(name, json.string());
                case "old_row_id", "new_row_id" -> rowids.put(name, json.integer());
                case "before" -> row(json, before);
                case "after" -> row(json, after);
                default -> json.skip();
            }
        }
        var operation = texts.getOrDefault("op", "");
        if (operation.equals("SCHEMA")) return new ChangeEvent.Schema(texts.getOrDefault("sql", ""));
        return new ChangeEvent.Row(
                ChangeEvent.Operation.valueOf(operation),
                texts.getOrDefault("table", ""),
                rowids.getOrDefault("old_row_id", 0L),
                rowids.getOrDefault("new_row_id", 0L),
                before,
                after,
                texts.getOrDefault("error", ""));
    }

    private static void row(JsonReader json, Map<String, @Nullable Object> values) throws IOException {
        json.beginObject();
        while (json.hasMember()) values.put(json.name(), json.atObject() ? Answer.readBlob(json) : json.scalar());
    }
}
