// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rqlite.api.Bytes;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.Sections;
import org.rqlite.engine.sqlite.CaptureRules;
import org.rqlite.store.CaptureWish;

/// What the replicated record says about capture (C1).
///
/// @param wishes of the members that have one, by id
/// @param feedAfter the oldest position from which a feed misses nothing: where the feed was switched on, or
///     the last load
/// @param delivered the index up to which the webhook has got all changes
public record CaptureState(Map<String, CaptureWish> wishes, long feedAfter, long delivered) {
    /// The section with the wishes.
    public static final String WISHES = "capture";

    private static final String FEED = "feed";
    private static final String DELIVERED = "webhook";

    /// Reads the sections of a record.
    public static CaptureState of(Sections sections) {
        return new CaptureState(
                wishes(sections.get(WISHES)), index(sections.get(FEED)), index(sections.get(DELIVERED)));
    }

    /// Notes where a feed or a webhook begins that an entry has switched on.
    ///
    /// @param before the sections before the entry
    /// @param after what the entry itself has made of them
    public static Sections begun(Sections before, Sections after, long index) {
        var was = of(before);
        var is = of(after);
        var sections = after;
        if (is.hasFeed() && !was.hasFeed()) sections = sections.with(FEED, bytes(index));
        if (is.hasWebhook() && !was.hasWebhook()) sections = sections.with(DELIVERED, bytes(index));
        return sections;
    }

    /// Notes that an entry has replaced the database, which no feed can tell as changes (C4).
    public static Sections loaded(Sections sections, long index) {
        return of(sections).hasFeed() ? sections.with(FEED, bytes(index)) : sections;
    }

    /// The entry that moves the delivered index.
    public static Entry delivery(long index) {
        return new Entry.SectionSet(DELIVERED, bytes(index));
    }

    /// The content of the section [#WISHES]. A node tells its own wish in the same form.
    public static Bytes encode(Map<String, CaptureWish> wishes) {
        var out = new ByteWriter(64);
        new TreeMap<>(wishes).forEach((id, wish) -> {
            if (wish.equals(CaptureWish.NONE)) return;
            out.putText(id);
            out.putVar(wish.keep().toNanos());
            out.putFlag(wish.webhookTables().isPresent());
            wish.webhookTables().ifPresent(out::putText);
            out.putFlag(wish.webhookValues());
        });
        return Bytes.copyOf(out.toArray());
    }

    private static Map<String, CaptureWish> wishes(Bytes bytes) {
        var wishes = new HashMap<String, CaptureWish>();
        for (var in = new ByteReader(ByteBuffer.wrap(bytes.toArray())); in.left() > 0; )
            wishes.put(
                    in.getText(),
                    new CaptureWish(
                            Duration.ofNanos(in.getVar()),
                            in.getFlag() ? Optional.of(in.getText()) : Optional.empty(),
                            in.getFlag()));
        return Map.copyOf(wishes);
    }

    private static long index(Bytes bytes) {
        return bytes.size() == 0 ? 0 : new ByteReader(ByteBuffer.wrap(bytes.toArray())).getLong();
    }

    private static Bytes bytes(long index) {
        return Bytes.copyOf(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    public boolean isOn() {
        return !wishes.isEmpty();
    }

    public boolean hasFeed() {
        return keep().isPositive();
    }

    public boolean hasWebhook() {
        return wishes.values().stream().anyMatch(wish -> wish.webhookTables().isPresent());
    }

    /// The longest time for which a member wants changes kept.
    Duration keep() {
        var longest = Duration.ZERO;
        for (var wish : wishes.values()) if (wish.keep().compareTo(longest) > 0) longest = wish.keep();
        return longest;
    }

    /// The index after which somebody may ask for changes.
    public long neededAfter() {
        return Math.min(hasFeed() ? feedAfter : Long.MAX_VALUE, hasWebhook() ? delivered : Long.MAX_VALUE);
    }

    /// What the engine must capture.
    public CaptureRules rules() {
        if (hasFeed()) return new CaptureRules(Set.of(""), Set.of());
        var values = new HashSet<String>();
        var rowIds = new HashSet<String>();
        for (var wish : wishes.values())
            wish.webhookTables().ifPresent(wish.webhookValues() ? values::add : rowIds::add);
        return new CaptureRules(values, rowIds);
    }
}
