// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Change;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.FeedMessage;
import org.rqlite.api.FeedPosition;
import org.rqlite.api.FeedRefusedException;
import org.rqlite.api.Feeds;
import org.rqlite.api.Value;
import org.rqlite.jdbc.change.ChangeEvent;
import org.rqlite.jdbc.change.ChangeSet;
import org.rqlite.jdbc.transport.Follower;

/// Follows the changes of the node in this JVM.
record LocalFeed(Client client, Follower follower) {
    private static final Duration LOOK = Duration.ofMillis(200); // at whether it is closed
    private static final Duration CATCH_UP = Duration.ofSeconds(5);

    /// As [org.rqlite.jdbc.transport.Transport#follow].
    String run() throws SQLException {
        var subscription = new Feeds.Subscription(
                FeedPosition.parse(follower.position()), Set.copyOf(follower.tables()), false, CATCH_UP);
        checkOpen();
        try (var feed = client.services().feeds().follow(subscription)) {
            var _ = client.kind(false);
            while (true) {
                checkOpen();
                switch (feed.next(LOOK)) {
                    case FeedMessage.Changed changed -> follower.changed(changes(changed));
                    case FeedMessage.Progress(var position) -> follower.reached(position.text());
                    case FeedMessage.Reset(var reason) -> {
                        return reason;
                    }
                }
            }
        } catch (FeedRefusedException e) {
            return switch (e.reason()) {
                case GONE -> String.valueOf(e.getMessage());
                case OFF -> throw new SQLNonTransientException(e.getMessage(), Follower.OFF, e);
                case AHEAD -> throw new SQLTransientConnectionException(e.getMessage(), "08006", e);
            };
        } catch (DatabaseException e) {
            throw new SQLTransientConnectionException(e.getMessage(), "08006", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the feed was interrupted", "HY008", e);
        }
    }

    private void checkOpen() throws SQLException {
        if (follower.isClosed() || client.isClosed())
            throw new SQLNonTransientConnectionException("the node or the connection is closed", "08003");
    }

    private static ChangeSet changes(FeedMessage.Changed changed) {
        return new ChangeSet(
                changed.changes().stream().map(LocalFeed::event).toList(),
                Instant.ofEpochMilli(changed.timeMillis()),
                changed.more()
                        ? Optional.empty()
                        : Optional.of(changed.position().text()));
    }

    private static ChangeEvent event(Change change) {
        return switch (change) {
            case Change.OfSchema(var sql) -> new ChangeEvent.Schema(sql);
            case Change.OfRow row ->
                new ChangeEvent.Row(
                        ChangeEvent.Operation.valueOf(row.operation().name()),
                        row.table(),
                        row.oldRowId(),
                        row.newRowId(),
                        row(row.columns(), row.before()),
                        row(row.columns(), row.after()),
                        row.error());
        };
    }

    private static Map<String, @Nullable Object> row(List<String> columns, List<Value> values) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        for (var i = 0; i < values.size(); i++) row.put(columns.get(i), object(values.get(i)));
        return row;
    }

    private static @Nullable Object object(Value value) {
        return switch (value) {
            case Value.Null _ -> null;
            case Value.Int(var number) -> number;
            case Value.Real(var number) -> number;
            case Value.Text(var text) -> text;
            case Value.Blob(var bytes) -> bytes.toArray();
        };
    }
}
