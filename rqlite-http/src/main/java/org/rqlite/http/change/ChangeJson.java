// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.change;

import java.util.List;
import java.util.function.ObjIntConsumer;
import org.rqlite.api.Change;
import org.rqlite.api.FeedMessage;
import org.rqlite.api.Value;
import org.rqlite.http.json.ByteWriter;
import org.rqlite.http.json.JsonWriter;

/// Writes changes as rqlite's JSON, on one line and in bounded memory. One thread at a time.
public final class ChangeJson {
    private static final int PIECE_BYTES = 2048;

    private final ByteWriter bytes;
    private final Form form;
    private JsonWriter json;

    /// How values are written.
    public enum Form {
        /// A BLOB is a text in base64, and a whole REAL looks like an INTEGER.
        RQLITE,
        /// Each storage class can be told from the others, as in the answers of `/db/statements`.
        EXACT
    }

    /// Writes nothing yet.
    ///
    /// @param target takes an array, which it may keep, and the number of bytes in it that count
    /// @param form of the values
    public ChangeJson(ObjIntConsumer<byte[]> target, Form form) {
        this.bytes = new ByteWriter(target::accept, new ByteWriter.Sizes(PIECE_BYTES, PIECE_BYTES, _ -> false));
        this.form = form;
        json = new JsonWriter(bytes, false);
    }

    /// Writes a message of a feed as a server-sent event, and hands it over.
    ///
    /// @param message any
    public void event(FeedMessage message) {
        json = new JsonWriter(bytes, false);
        switch (message) {
            case FeedMessage.Changed(var position, var timeMillis, var changes, var more) -> {
                bytes.ascii((more ? "" : "id: " + position.text() + "\n") + "event: change\ndata: ");
                beginEntry(position.index(), timeMillis);
                changes.forEach(this::change);
                json.endArray();
                if (more) {
                    json.name("more");
                    json.value(true);
                }
            }
            case FeedMessage.Progress(var position) -> {
                bytes.ascii("id: " + position.text() + "\nevent: progress\ndata: ");
                json.beginObject();
                member("index", position.index());
            }
            case FeedMessage.Reset(var reason) -> {
                bytes.ascii("event: reset\ndata: ");
                json.beginObject();
                member("reason", reason);
            }
        }
        json.endObject();
        bytes.ascii("\n\n");
        bytes.handOver();
    }

    /// Begins the body of a webhook's request.
    ///
    /// @param serviceId left out if it is empty
    /// @param nodeId of the sender
    public void beginBatch(String serviceId, String nodeId) {
        json.beginObject();
        member("service_id", serviceId);
        member("node_id", nodeId);
        json.name("payload");
        json.beginArray();
    }

    /// Begins an entry of a batch.
    ///
    /// @param index counted from 1
    /// @param timeMillis left out if it is 0
    public void beginEntry(long index, long timeMillis) {
        json.beginObject();
        member("index", index);
        member("commit_timestamp", timeMillis);
        json.name("events");
        json.beginArray();
    }

    /// Ends an entry or the batch, and hands over what is written.
    public void end() {
        json.endArray();
        json.endObject();
        bytes.handOver();
    }

    /// Writes an event that stands for changes which cannot be told.
    ///
    /// @param error why not
    public void unknown(String error) {
        json.beginObject();
        member("op", "UNKNOWN");
        member("error", error);
        json.endObject();
    }

    /// Writes an event of an entry.
    ///
    /// @param change any
    public void change(Change change) {
        json.beginObject();
        switch (change) {
            case Change.OfSchema(var sql) -> {
                member("op", "SCHEMA");
                member("sql", sql);
            }
            case Change.OfRow row -> {
                member("op", row.operation().name());
                json.name("table");
                json.value(row.table());
                member("new_row_id", row.newRowId());
                member("old_row_id", row.oldRowId());
                row("before", row.columns(), row.before());
                row("after", row.columns(), row.after());
                member("error", row.error());
            }
        }
        json.endObject();
    }

    private void row(String name, List<String> columns, List<Value> values) {
        if (values.isEmpty()) return;
        json.name(name);
        json.beginObject();
        for (var i = 0; i < values.size(); i++) {
            json.name(columns.get(i));
            value(values.get(i));
        }
        json.endObject();
    }

    private void value(Value value) {
        switch (value) {
            case Value.Null _ -> json.nothing();
            case Value.Int(var number) -> json.value(number);
            case Value.Real(var number) when form == Form.RQLITE && Double.isFinite(number) -> json.value(number);
            case Value.Real(var number) -> json.real(number);
            case Value.Text(var text) -> json.value(text);
            case Value.Blob(var content) when form == Form.RQLITE -> json.base64(content.toArray());
            case Value.Blob(var content) -> {
                json.beginObject();
                json.name("blob");
                json.base64(content.toArray());
                json.endObject();
            }
        }
    }

    private void member(String name, String text) {
        if (text.isEmpty()) return;
        json.name(name);
        json.value(text);
    }

    private void member(String name, long number) {
        if (number == 0) return;
        json.name(name);
        json.value(number);
    }
}
