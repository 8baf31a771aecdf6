// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Feed;
import org.rqlite.api.FeedMessage;
import org.rqlite.api.FeedPosition;
import org.rqlite.api.FeedRefusedException;
import org.rqlite.api.Feeds;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Services;
import org.rqlite.api.SinkClosedException;
import org.rqlite.http.change.ChangeJson;
import org.rqlite.http.guard.ClientWatch;
import org.rqlite.http.params.RequestFault;

/// `/db/changes`: the change feed as server-sent events.
record ChangesEndpoint(Supplier<Services> services, Access access) {
    private static final Header EVENTS = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/event-stream");
    private static final Header UNCACHED = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");
    private static final Header UNBUFFERED = HeaderValues.createCached("X-Accel-Buffering", "no"); // for nginx
    private static final HeaderName LAST_EVENT = HeaderNames.create("Last-Event-ID");
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    Feeds feeds() {
        return services.get().feeds();
    }

    void follow(Exchange exchange) {
        var subscription = subscription(exchange);
        exchange.settleBody();
        var stream = exchange.stream();
        stream.sendPromptly();
        var answered = false;
        try {
            var farewell = exchange.watched(ClientWatch.Work.READ, () -> send(exchange, subscription, stream));
            var rest = exchange.writer(stream);
            rest.ascii(farewell);
            exchange.complete(stream, rest);
            answered = true;
        } catch (FeedRefusedException e) {
            refuse(exchange, status(e), e, e.oldest());
        } catch (DatabaseException e) {
            refuse(exchange, Faults.status(e), e, Optional.empty());
        } catch (SinkClosedException _) { // the client is gone or too slow
            throw exchange.abandon(stream);
        } finally {
            if (!answered && stream.isStarted()) exchange.abandon(stream);
        }
    }

    private static Feeds.Subscription subscription(Exchange exchange) {
        var parameters = exchange.parameters();
        var last = exchange.requestHeader(LAST_EVENT);
        var after = FeedPosition.parse(last.isEmpty() ? parameters.text("after") : last);
        if (after.isEmpty() && (parameters.has("after") || !last.isEmpty()))
            throw new RequestFault((last.isEmpty() ? "after" : "Last-Event-ID")
                    + " is not a position: give the id of an event, such as 3f2a9c1e-7, or a raft_index");
        var tables = Set.copyOf(parameters.texts("table"));
        if (tables.contains("")) throw new RequestFault("table needs the name of a table");
        return new Feeds.Subscription(after, tables, parameters.has("row_ids_only"), parameters.timeout());
    }

    /// @return the last bytes of the answer
    private String send(Exchange exchange, Feeds.Subscription subscription, AnswerStream stream) {
        try (var feed = feeds().follow(subscription)) {
            List.of(EVENTS, UNCACHED, UNBUFFERED).forEach(exchange::header);
            var json = new ChangeJson(
                    stream::take, exchange.parameters().has("exact") ? ChangeJson.Form.EXACT : ChangeJson.Form.RQLITE);
            var allowed = access.staysAllowed(exchange, Endpoint.CHANGES);
            while (sendNext(feed, json, allowed)) {}
            return "";
        } catch (DatabaseException e) {
            if (!stream.isStarted()) throw e;
            return ": " + String.valueOf(e.getMessage()).replaceAll("[^ -~]", "?") + "\n\n"; // a comment
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SinkClosedException("the client has left, or the server stops");
        }
    }

    /// A method of its own, so that no variable keeps a large message alive while the feed waits.
    private static boolean sendNext(Feed feed, ChangeJson json, BooleanSupplier allowed) throws InterruptedException {
        var message = feed.next(PROGRESS_INTERVAL);
        if (!allowed.getAsBoolean()) throw new RefusedException("the users have changed: connect again");
        json.event(message);
        return !(message instanceof FeedMessage.Reset);
    }

    static int status(FeedRefusedException refusal) {
        return switch (refusal.reason()) {
            case OFF -> 409;
            case GONE -> 410;
            case AHEAD -> 503;
        };
    }

    private static void refuse(Exchange exchange, int status, RuntimeException why, Optional<FeedPosition> oldest) {
        exchange.status(status);
        exchange.json(json -> {
            json.beginObject();
            json.name("error");
            json.value(String.valueOf(why.getMessage()));
            oldest.ifPresent(position -> {
                json.name("oldest");
                json.value(position.text());
            });
            json.endObject();
        });
    }
}
