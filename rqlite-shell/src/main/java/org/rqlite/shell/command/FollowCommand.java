// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.http.Response;
import org.rqlite.shell.output.Mode;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;

/// One run of `.changes follow`, which shows each change once, whichever node tells it.
final class FollowCommand {
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Interpreter.Parts parts;
    private final StringBuilder target = new StringBuilder("db/changes?exact&timeout=5s");
    private String position = "";
    private int partsShown; // of the entry after the position; all nodes cut an entry alike
    private long heardNanos;

    FollowCommand(Interpreter.Parts parts, Words tables) {
        this.parts = parts;
        for (var table = tables.next(); !table.isEmpty(); table = tables.next())
            target.append("&table=").append(Request.encoded(table));
    }

    void run() {
        while (!parts.interrupt().isRaised()) {
            try (var response = parts.client()
                    .send(Request.get(target + (position.isEmpty() ? "" : "&after=" + Request.encoded(position)))
                            .untimed())) {
                read(new BufferedReader(new InputStreamReader(accepted(response), UTF_8)));
            } catch (IOException e) {
                throw ShellException.cannot("read the changes", e);
            } catch (ShellException e) {
                var passes = e.failure() == Failure.UNREACHABLE
                        && !position.isEmpty()
                        && System.nanoTime() - heardNanos < OUTAGE_MAX.toNanos();
                if (!passes && !parts.interrupt().isRaised()) throw e;
            }
            parts.interrupt().pause(PAUSE);
        }
    }

    private static Response accepted(Response response) {
        if (response.status() == 404)
            throw new ShellException("this node has no change feed: it needs a current rqlite for the JVM");
        var error = response.peek().member("error").text();
        if (error.isEmpty()) return response.successful();
        throw new ShellException(response.status() == 503 ? Failure.UNREACHABLE : Failure.COMMAND, error);
    }

    private void read(BufferedReader lines) throws IOException {
        var id = "";
        var data = Value.NULL;
        var partsSeen = 0;
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("id: ")) id = line.substring("id: ".length());
            if (line.startsWith("data: "))
                data = Json.parse(line.substring("data: ".length()).getBytes(UTF_8));
            if (!line.isEmpty() || data.isNull()) continue;
            if (!data.member("reason").isNull())
                throw new ShellException(
                        "the changes end here: " + data.member("reason").text());
            if (position.isEmpty()) parts.screen().notice("Following the changes after " + id + " until Ctrl-C.");
            if (!data.member("events").isNull() && ++partsSeen > partsShown) {
                show(data);
                if (!id.isEmpty()) partsSeen = 0;
                partsShown = partsSeen;
            }
            if (!id.isEmpty()) position = id;
            heardNanos = System.nanoTime();
            id = "";
            data = Value.NULL;
        }
    }

    private void show(Value entry) {
        var out = parts.results().out();
        if (parts.results().mode() == Mode.JSON) out.line(Json.write(entry));
        else
            for (var event : entry.member("events").items())
                out.line(entry.member("index").text() + " " + text(event));
        out.flush();
    }

    private static String text(Value event) {
        if (!event.member("sql").isNull()) return event.member("sql").text();
        var rows = Stream.of("before", "after")
                .map(event::member)
                .filter(row -> !row.isNull())
                .map(Json::write)
                .collect(Collectors.joining(" -> "));
        return (event.member("op").text() + " " + event.member("table").text() + " " + rows + " "
                        + event.member("error").text())
                .strip();
    }
}
