// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Bytes;
import org.rqlite.api.StatementResult;
import org.rqlite.api.Value;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.LogPosition;

/// The last write of each client that uses idempotency keys, by which a write runs at most once (R1).
///
/// Whether a request runs depends on the log alone (I2). The slot whose write is the oldest gives way to a new name,
/// and the horizon rises to its index: a request without a slot runs only if it was first sent after that. Whole
/// answers are kept in memory as far as there is room. The thread that applies changes the slots; any thread may look.
public final class KeySlots {
    /// So many slots take at most 600 KB, which fits into one message between nodes. Part of feature level 4.
    public static final int SLOTS_MAX = 8192;

    private static final long ANSWER_BYTES_MAX = 16 << 20;
    private static final int SLOT_BYTES_MIN = 31;
    private static final int OVERHEAD_BYTES = 64; // of a result, a column or a row

    private final int slotsMax;
    // all guarded by this object's monitor; both maps have the oldest write first
    private final LinkedHashMap<UUID, Slot> slots = new LinkedHashMap<>();
    private final LinkedHashMap<UUID, Slot> answered = new LinkedHashMap<>();
    private long answerBytes;
    private long horizon;

    private static final class Slot {
        final long number;
        final long index;
        final long hash;

        @Nullable
        ShortOutcome outcome; // null while the request runs

        @Nullable
        RequestResult answer;

        long answerBytes;

        Slot(long number, long index, long hash) {
            this.number = number;
            this.index = index;
            this.hash = hash;
        }
    }

    KeySlots(int slotsMax) {
        this.slotsMax = slotsMax;
    }

    /// What a request would be answered in place of running, as far as that is certain by what is applied.
    ///
    /// @param index of the last entry applied, counted from 1
    /// @return empty if the request may still run, or is running now
    public synchronized Optional<RequestResult> settled(LoggedKey key, long index) {
        var slot = slots.get(key.name());
        if (slot != null && slot.outcome == null) return Optional.empty();
        return runs(key, slot, Long.MAX_VALUE) ? Optional.empty() : Optional.of(instead(key, slot, index));
    }

    /// Runs those requests of a group that their keys allow.
    ///
    /// @return one result for each request of the group
    List<RequestResult> run(RequestGroup group, Function<RequestGroup, List<RequestResult>> runner) {
        if (group.requests().stream().allMatch(request -> request.key().isEmpty())) return runner.apply(group);
        var requests = new ArrayList<LoggedRequest>();
        var positions = new ArrayList<LogPosition>();
        var done = new ArrayList<RequestResult>();
        // resolved in order, since a repetition may be in one group with its original
        var answers = new ArrayList<Supplier<RequestResult>>();
        for (var i = 0; i < group.requests().size(); i++) {
            var request = group.requests().get(i);
            var position = group.positions().get(i);
            var claim = request.key().map(key -> claim(key, position.index()));
            if (claim.isPresent() && !claim.get().runs()) {
                answers.add(claim.get()::instead);
                continue;
            }
            var place = requests.size();
            requests.add(request);
            positions.add(position);
            answers.add(() -> claim.isPresent() ? claim.get().ended(done.get(place)) : done.get(place));
        }
        if (!requests.isEmpty()) done.addAll(runner.apply(new RequestGroup(group.index(), requests, positions)));
        return answers.stream().map(Supplier::get).toList();
    }

    /// Decides whether the write of an entry runs, and gives it the slot if so.
    ///
    /// @param index of the entry, counted from 1
    synchronized Claim claim(LoggedKey key, long index) {
        var earlier = slots.get(key.name());
        if (!runs(key, earlier, index)) return new Claim(key, earlier, index, false);
        forget(key.name());
        var slot = new Slot(key.number(), index, key.hash());
        slots.put(key.name(), slot);
        if (slots.size() > slotsMax) {
            var oldest = slots.firstEntry();
            horizon = oldest.getValue().index;
            forget(oldest.getKey());
        }
        return new Claim(key, slot, index, true);
    }

    /// The verdict on one key.
    final class Claim {
        private final LoggedKey key;
        private final @Nullable Slot slot;
        private final long index;
        private final boolean runs;

        private Claim(LoggedKey key, @Nullable Slot slot, long index, boolean runs) {
            this.key = key;
            this.slot = slot;
            this.index = index;
            this.runs = runs;
        }

        boolean runs() {
            return runs;
        }

        /// The answer to a write that does not run.
        RequestResult instead() {
            return KeySlots.this.instead(key, slot, index);
        }

        /// Notes and returns the result of a write that has run.
        RequestResult ended(RequestResult result) {
            if (slot != null) remember(key.name(), slot, result);
            return result;
        }
    }

    // an index that is still to come was told by another cluster
    private boolean runs(LoggedKey key, @Nullable Slot slot, long index) {
        return slot == null ? horizon <= key.since() && key.since() < index : key.number() > slot.number;
    }

    private synchronized RequestResult instead(LoggedKey key, @Nullable Slot slot, long index) {
        if (slot == null || slot.outcome == null || slot.number != key.number())
            return new RequestResult.KeyExpired(index);
        if (slot.hash != key.hash()) return new RequestResult.KeyReused();
        if (slot.answer != null) return new RequestResult.Repeated(slot.index, slot.answer, false);
        return new RequestResult.Repeated(slot.index, slot.outcome.answer(), !slot.outcome.whole());
    }

    private synchronized void remember(UUID name, Slot slot, RequestResult result) {
        slot.outcome = ShortOutcome.of(result);
        if (slot.outcome.whole()) return;
        var size = size(result);
        if (size > ANSWER_BYTES_MAX / 2) return;
        slot.answer = result;
        if (!slot.equals(slots.get(name))) return; // it has given way within its own group
        slot.answerBytes = size;
        answerBytes += size;
        answered.put(name, slot);
        while (answerBytes > ANSWER_BYTES_MAX) {
            var oldest = answered.pollFirstEntry().getValue();
            answerBytes -= oldest.answerBytes;
            oldest.answer = null;
        }
    }

    private void forget(UUID name) {
        slots.remove(name);
        var slot = answered.remove(name);
        if (slot != null) answerBytes -= slot.answerBytes;
    }

    private static long size(RequestResult result) {
        if (result instanceof RequestResult.Failed(var _, var message)) return OVERHEAD_BYTES + 2L * message.length();
        var size = 0L;
        if (result instanceof RequestResult.Answered(var results)) {
            for (var each : results) size += OVERHEAD_BYTES + size(each);
        }
        return size;
    }

    private static long size(StatementResult result) {
        return switch (result) {
            case StatementResult.Executed _ -> 0;
            case StatementResult.Failed failed -> 2L * failed.message().length();
            case StatementResult.Selected selected -> {
                var size = (long) OVERHEAD_BYTES;
                for (var column : selected.columns())
                    size += 3 * OVERHEAD_BYTES + 2L * column.name().length();
                for (var row : selected.rows()) {
                    for (var value : row) size += OVERHEAD_BYTES + size(value);
                }
                yield size;
            }
        };
    }

    private static long size(Value value) {
        if (value instanceof Value.Text(var text)) return 2L * text.length();
        return value instanceof Value.Blob(var bytes) ? bytes.size() : 0;
    }

    /// The slots for a snapshot, without whole answers; empty if no key was ever used. No request may be running.
    synchronized Bytes encode() {
        if (slots.isEmpty()) return Bytes.EMPTY;
        var out = new ByteWriter(48 * slots.size());
        out.putVar(horizon);
        out.putVar(slots.size());
        slots.forEach((name, slot) -> {
            out.putUuid(name);
            out.putVar(slot.number);
            out.putVar(slot.index);
            out.putLong(slot.hash);
            Objects.requireNonNull(slot.outcome).put(out);
        });
        return Bytes.copyOf(out.toArray());
    }

    /// Puts the slots of a snapshot in the place of all others.
    synchronized void restore(Bytes bytes) {
        slots.clear();
        answered.clear();
        answerBytes = 0;
        horizon = 0;
        if (bytes.size() == 0) return;
        var in = new ByteReader(ByteBuffer.wrap(bytes.toArray()));
        horizon = in.getVar();
        for (var left = in.getCount(SLOT_BYTES_MIN); left > 0; left--) {
            var name = in.getUuid();
            var slot = new Slot(in.getVar(), in.getVar(), in.getLong());
            slot.outcome = ShortOutcome.get(in);
            slots.put(name, slot);
        }
        in.end();
    }
}
