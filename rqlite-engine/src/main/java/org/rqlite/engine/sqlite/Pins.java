// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.ResultSink;
import org.rqlite.engine.log.LoggedRequest;

/// The pins on one database file: read-only connections, each in an open read transaction for one owner. A pin that is
/// idle may be taken away at any time; its owner then gets a new one. Any thread.
public final class Pins {
    /// Most pins at a time (T5).
    public static final int PINS_MAX = 64;

    private static final int SPARE_MAX = 16;
    private static final long DRAIN_NANOS = Duration.ofSeconds(1).toNanos();

    private final Supplier<Reader> opener;
    private final LongSupplier fence;
    private final ReentrantLock lock = new ReentrantLock(); // guards all that follows
    private final Condition changed = lock.newCondition();
    private final LinkedHashMap<Object, Pin> pins = new LinkedHashMap<>(); // the one idle longest comes first
    private final Deque<Reader> spare = new ArrayDeque<>();
    private long drainsUntilNanos = System.nanoTime(); // new pins wait until then
    private boolean checkpointing; // no pin is kept
    private boolean closed;

    /// One state of the database. It may be read only during the work to which it is given.
    public static final class Pin {
        private final Reader reader;
        private final long fence;
        private ReadLimit limit = ReadLimit.NONE; // NONE while it is idle
        private boolean fresh = true;
        private boolean held = true; // SQLite still has the state

        private Pin(Reader reader, long fence) {
            this.reader = reader;
            this.fence = fence;
        }

        /// Whether its owner has it for the first time, so that it may show another state than the owner has seen.
        public boolean isFresh() {
            return fresh;
        }

        /// The fence that was read before it began: its state is that one or a later one (T1).
        public long fence() {
            return fence;
        }

        /// Answers a request of one text in the exact form.
        ///
        /// @return false if the pin is of no further use
        public boolean read(LoggedRequest request, ResultSink results) {
            held = held && reader.readPinned(request, limit, results);
            return held;
        }
    }

    /// What an owner does with its pin.
    @FunctionalInterface
    public interface Work {
        /// Does it, on a reader's thread.
        ///
        /// @return false if the pin is to be given up
        boolean run(Pin pin);
    }

    Pins(Supplier<Reader> opener, LongSupplier fence) {
        this.opener = opener;
        this.fence = fence;
    }

    /// Does some work with an owner's pin, or with a new one. Called on a reader's thread (A13).
    void use(Object owner, ReadLimit limit, Work work) {
        var pin = take(owner, limit);
        var keep = false;
        limit.runsOn(pin.reader);
        try {
            keep = work.run(pin) && pin.held;
        } finally {
            limit.runsOn(null);
            give(owner, pin, keep);
        }
    }

    private Pin take(Object owner, ReadLimit limit) {
        lock.lock();
        try {
            var pin = pins.remove(owner);
            if (pin == null) pin = begin();
            pin.limit = limit;
            pins.put(owner, pin);
            return pin;
        } finally {
            lock.unlock();
        }
    }

    private Pin begin() {
        if (pins.size() >= PINS_MAX) {
            release(pins.entrySet().stream()
                    .filter(entry -> isIdle(entry.getValue()))
                    .findFirst()
                    .orElseThrow(() -> OverloadedException.busy(PINS_MAX + " transactions are reading at this moment"))
                    .getKey());
        }
        var reader = spare.isEmpty() ? opener.get() : spare.pop();
        var pin = new Pin(reader, fence.getAsLong());
        try {
            reader.pin();
            return pin;
        } catch (SqliteException e) {
            reader.close();
            throw new OverloadedException("cannot begin to read, try again later: " + e.getMessage());
        }
    }

    private static boolean isIdle(Pin pin) {
        return pin.limit.equals(ReadLimit.NONE);
    }

    private void give(Object owner, Pin pin, boolean keep) {
        lock.lock();
        try {
            pin.limit = ReadLimit.NONE;
            pin.fresh = false;
            if (!keep || checkpointing || closed) release(owner);
        } finally {
            lock.unlock();
        }
    }

    /// Ends an owner's pin, if it has one that is idle.
    public void release(Object owner) {
        lock.lock();
        try {
            var pin = pins.get(owner);
            if (pin == null || !isIdle(pin)) return;
            pins.remove(owner);
            pin.reader.unpin();
            if (closed || spare.size() >= SPARE_MAX) pin.reader.close();
            else spare.push(pin.reader);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// How many there are.
    public int count() {
        lock.lock();
        try {
            return pins.size();
        } finally {
            lock.unlock();
        }
    }

    /// A snapshot is coming: new pins wait for it, for a second and a half at most, so that the others can end (T4).
    ///
    /// @return whether there is no pin to wait for
    public boolean drain() {
        lock.lock();
        try {
            var now = System.nanoTime();
            if (now - drainsUntilNanos >= 0 && !pins.isEmpty()) drainsUntilNanos = now + DRAIN_NANOS + DRAIN_NANOS / 2;
            return pins.isEmpty() || drainsUntilNanos - now <= DRAIN_NANOS / 2;
        } finally {
            lock.unlock();
        }
    }

    /// Holds an owner without a pin up while the pins drain. An interrupt ends the wait.
    void awaitAdmission(Object owner) {
        lock.lock();
        try {
            var left = drainsUntilNanos - System.nanoTime();
            for (;
                    left > 0 && !closed && !pins.containsKey(owner);
                    left = Math.min(left, drainsUntilNanos - System.nanoTime())) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /// Takes the idle pins away, and the others as soon as they are idle, while a checkpoint runs.
    <T> T without(Supplier<T> checkpoint) {
        change(true);
        try {
            return checkpoint.get();
        } finally {
            change(false);
        }
    }

    private void change(boolean begins) {
        lock.lock();
        try {
            checkpointing = begins;
            if (begins) List.copyOf(pins.keySet()).forEach(this::release);
            else drainsUntilNanos = System.nanoTime();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Closes all connections; the readers' threads have ended.
    void close() {
        lock.lock();
        try {
            closed = true;
            List.copyOf(pins.keySet()).forEach(this::release);
            while (!spare.isEmpty()) spare.pop().close();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
