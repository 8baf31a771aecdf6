// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.rqlite.backup.BackupException;
import org.rqlite.backup.TableRestore;
import org.rqlite.disco.config.JsonDocument;
import org.rqlite.formation.join.ApiClient;

/// Sends SQL texts to `/db/load` of a node, each at most once.
///
/// @param client has the user and the certificates
/// @param node the base URL of its HTTP API
/// @param timeout longest wait for an answer
record LoadClient(ApiClient client, String node, Duration timeout) implements TableRestore.Target {
    private static final int ANSWER_BYTES_MAX = 64 << 10;
    private static final int CONNECT_MILLIS_MAX = 10_000;
    private static final Set<Integer> REFUSALS = Set.of(400, 413);

    @Override
    public void load(String sql) throws IOException {
        var body = sql.getBytes(UTF_8);
        var connection = client.open(node + "/db/load", timeout);
        try {
            connection.setConnectTimeout(CONNECT_MILLIS_MAX);
            connection.setRequestMethod("POST");
            connection.setRequestProperty("Content-Type", "text/plain");
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length); // otherwise the JDK may send it twice
            connect(connection);
            try (var out = connection.getOutputStream()) {
                out.write(body);
            }
            judge(connection);
        } catch (IOException e) {
            connection.disconnect();
            throw new IOException("the request to " + node + " failed: " + e.getMessage(), e);
        }
    }

    private void connect(HttpURLConnection connection) {
        try {
            connection.connect();
        } catch (IOException e) {
            throw new BackupException("cannot connect to " + node + ", " + e + ": check -to"
                    + (node.startsWith("https") ? " and -ca-cert" : ""));
        }
    }

    private void judge(HttpURLConnection connection) throws IOException {
        var status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new BackupException(node + " answers with status " + status
                    + ": give -user with the permission load, and the password in RQLITE_PASSWORD");
        }
        if (status == HttpURLConnection.HTTP_NOT_FOUND)
            throw new BackupException(node + " is not the HTTP API of a node: check -to");
        String text;
        try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            text = in == null ? "" : new String(in.readNBytes(ANSWER_BYTES_MAX), UTF_8).strip();
        }
        if (REFUSALS.contains(status)) throw new BackupException("status " + status + ", " + text);
        var answer = JsonDocument.parse(text);
        var results = answer.map(json -> json.values("results")).orElse(List.of());
        for (var result : results) {
            var error = result.text("error");
            if (error.isPresent()) throw new BackupException(error.get());
        }
        // a text that was too long for one request has no results
        var error = answer.flatMap(json -> json.text("error"));
        if (status != HttpURLConnection.HTTP_OK || error.isPresent() || !text.startsWith("{\"results\""))
            throw new IOException("status " + status + ", " + error.orElse(text));
    }
}
