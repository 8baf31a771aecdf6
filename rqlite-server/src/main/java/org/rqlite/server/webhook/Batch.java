// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.rqlite.api.Change;
import org.rqlite.api.DatabaseException;
import org.rqlite.http.change.ChangeJson;
import org.rqlite.store.KeptChanges;
import org.rqlite.store.Outbox;

/// The body of one request, made from the kept changes. It holds whole entries. One that is too large for the
/// memory is only counted, and is made again while it is sent. One thread at a time.
final class Batch {
    private static final int BYTES_ENOUGH = 4 << 20;
    private static final int HELD_BYTES_MAX = 1 << 20;

    private final Start start;
    private final Predicate<String> isSent; // a table
    private final ChangeJson json;
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private long through;
    private long size;
    private long entries;
    private long events;
    private boolean withinEntry; // its JSON is begun
    private boolean whole = true; // no part of an entry is still to come

    /// Where a batch begins.
    ///
    /// @param after the index before its entries
    /// @param dropped earlier changes that were given up, of which it tells first (C4)
    record Start(WebhookConfig config, String nodeId, long after, Optional<KeptChanges.Gap> dropped) {}

    /// @param out takes the bytes as they are made
    Batch(Start start, OutputStream out) {
        this.start = start;
        isSent = Pattern.compile(start.config().tableFilter()).asPredicate();
        through = start.after();
        json = new ChangeJson((bytes, count) -> take(bytes, count, out), ChangeJson.Form.RQLITE);
        json.beginBatch(start.config().serviceId(), start.nodeId());
        start.dropped().ifPresent(this::tell);
    }

    private void take(byte[] bytes, int count, OutputStream out) {
        size += count;
        if (size <= HELD_BYTES_MAX) held.write(bytes, 0, count);
        try {
            out.write(bytes, 0, count);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void add(KeptChanges.Item item) {
        switch (item) {
            case KeptChanges.Part part -> addPart(part);
            case KeptChanges.Gap gap -> {
                tell(gap);
                entries++;
                through = gap.last();
            }
            case KeptChanges.End(var index) -> through = index;
        }
    }

    private void addPart(KeptChanges.Part part) {
        for (var change : part.changes()) {
            if (!(change instanceof Change.OfRow row) || !isSent.test(row.table())) continue;
            if (!withinEntry) json.beginEntry(part.index(), part.timeMillis());
            withinEntry = true;
            json.change(start.config().rowIdsOnly() ? row.withoutValues() : row);
            events++;
        }
        whole = !part.more();
        if (!whole) return;
        through = part.index();
        if (!withinEntry) return;
        json.end();
        withinEntry = false;
        entries++;
    }

    private void tell(KeptChanges.Gap gap) {
        json.beginEntry(gap.last(), 0);
        json.unknown("changes " + gap.first() + " to " + gap.last() + " were dropped");
        json.end();
    }

    void end() {
        json.end();
    }

    /// Writes the body of a batch that has ended.
    void writeTo(OutputStream out, Outbox outbox) throws IOException {
        if (size <= HELD_BYTES_MAX) {
            held.writeTo(out);
            return;
        }
        try (var kept = outbox.read(start.after())) {
            var again = new Batch(start, out);
            while (again.entries < entries && again.through < through) again.add(kept.next());
            if (again.events != events || again.through > through)
                throw new IOException("changes were dropped while they were sent");
            again.end();
        } catch (UncheckedIOException | DatabaseException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    boolean isWhole() {
        return whole;
    }

    boolean isFull() {
        return entries >= start.config().batches().entriesMax() || size >= BYTES_ENOUGH;
    }

    /// The index up to which it has all changes.
    long through() {
        return through;
    }

    long size() {
        return size;
    }

    long entries() {
        return entries;
    }

    long events() {
        return events;
    }
}
