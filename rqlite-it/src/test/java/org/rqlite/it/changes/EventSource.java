// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.HashMap;
import org.rqlite.it.TestNode;

/// A client of `/db/changes`.
final class EventSource implements AutoCloseable {
    private final HttpURLConnection connection;
    private final BufferedReader lines;

    record Event(String id, String name, String data) {
        /// The text of its `events`.
        String events() {
            return data.substring(data.indexOf('['), data.lastIndexOf(']') + 1);
        }
    }

    /// @param lastId empty for none
    EventSource(TestNode node, String query, String lastId) throws IOException {
        connection = (HttpURLConnection) URI.create("http://" + node.api() + "/db/changes?" + query)
                .toURL()
                .openConnection();
        connection.setReadTimeout(30_000);
        if (!lastId.isEmpty()) connection.setRequestProperty("Last-Event-ID", lastId);
        if (connection.getResponseCode() == 410)
            throw new AssertionError(new String(connection.getErrorStream().readAllBytes(), UTF_8));
        lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
        assertThat(connection.getContentType()).isEqualTo("text/event-stream");
    }

    /// @throws EOFException with the node's last comment, if the feed has ended
    Event next() throws IOException {
        var fields = new HashMap<String, String>();
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isEmpty() && fields.containsKey("event"))
                return new Event(fields.getOrDefault("id", ""), fields.get("event"), fields.get("data"));
            var field = line.split(": ", 2);
            if (field.length == 2) fields.put(field[0], field[1]);
        }
        throw new EOFException(fields.get(""));
    }

    /// The next event that is no `progress`.
    Event news() throws IOException {
        for (var tries = 0; tries < 4; tries++) {
            var event = next();
            if (!event.name().equals("progress")) return event;
        }
        throw new AssertionError("the feed has no further change");
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
