// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.engine.sql.ScriptCache;

/// Read-only connections, each with a platform thread: a step of SQLite would hold the carrier of a
/// virtual one (A13). Bounded in threads and in waiting reads (I9).
///
/// At most `readers` *short* reads run at a time. A read that has reached the configured age is *long* and no longer
/// counts, so the next one starts on another connection. A read that may run to its end holds one of a fixed number of
/// *places*. When all are taken, a read runs as a *trial*: its results are buffered, so that it can be abandoned if it
/// turns out to be long. It then waits for a place and starts again.
final class ReaderPool implements AutoCloseable {
    private static final int PLACES_PER_READER = 4;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5); // after which an extra connection closes

    private final EngineConfig config;
    private final ScriptCache scripts;
    private final Supplier<ReadSettings> settings;
    private final long longNanos;
    private final MemoryGuard memory; // the watchdog's thread only
    private final LargeValues largeValues;
    private final Ticker watchdog = Ticker.start("sqlite-read-watchdog");
    private final Runnable watch = this::watch;

    private final ReentrantLock lock = new ReentrantLock(); // guards all that follows
    private final List<Worker> workers = new CopyOnWriteArrayList<>(); // the permanent ones first; read without lock
    private final Deque<Read> waiting = new ArrayDeque<>(); // not yet started
    private final Deque<Read> deferred = new ArrayDeque<>(); // waiting for a place
    private int shortReads; // that run; at most config.readers()
    private int placesTaken;
    private int workersStarted;
    private long newestFirstUntilNanos = System.nanoTime();
    private boolean closed;

    private ReaderPool(EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings, MemoryGuard memory) {
        this.config = config;
        this.scripts = scripts;
        this.settings = settings;
        this.memory = memory;
        largeValues = new LargeValues(config.memory());
        longNanos = config.longReadAge().toNanos();
    }

    static ReaderPool start(EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings) {
        var memory = new MemoryGuard(MemoryGauge::nativeBytes, () -> MemoryGauge.growthTolerated(config.memory()));
        return start(config, scripts, settings, memory);
    }

    static ReaderPool start(
            EngineConfig config, ScriptCache scripts, Supplier<ReadSettings> settings, MemoryGuard memory) {
        var pool = new ReaderPool(config, scripts, settings, memory);
        for (var i = 0; i < config.readers(); i++) {
            pool.workers.add(pool.new Worker(Reader.open(config, scripts, settings, pool.largeValues)));
        }
        pool.workers.forEach(worker -> worker.thread.start());
        return pool;
    }

    /// Number of connections now.
    int size() {
        return workers.size();
    }

    /// Most connections: one for each place, each place reserved for backups, and each trial.
    int sizeMax() {
        return (PLACES_PER_READER + 2) * config.readers();
    }

    /// Number of connections that answer a read now.
    int busy() {
        return (int) workers.stream()
                .filter(worker -> !worker.running.equals(ReadLimit.NONE))
                .count();
    }

    /// Number of long reads that wait for a place.
    int deferred() {
        lock.lock();
        try {
            return deferred.size();
        } finally {
            lock.unlock();
        }
    }

    /// Whether the connections were opened with foreign keys on.
    boolean foreignKeys() {
        return settings.get().foreignKeys();
    }

    /// What a reader is to do, unless the limit is reached before its end.
    @FunctionalInterface
    interface Work {
        void run(Reader reader, ReadLimit limit);
    }

    /// Runs a read and waits for its end. A platform thread runs it itself if a connection is free, because waking
    /// another thread takes longer than most reads.
    ///
    /// @throws ReadersClosedException if the pool was closed before the read had any result
    void read(Request request, ResultSink results, Cancellation cancellation) {
        var query = new Read.Query(request, results, cancellation);
        var lender = Thread.currentThread().isVirtual() ? null : borrow(query);
        if (lender == null) {
            put(query).await();
            return;
        }
        try {
            lender.run(query.limit(), query::run);
        } finally {
            lender.release(query, true);
        }
    }

    private @Nullable Worker borrow(Read read) {
        lock.lock();
        try {
            if (!closed && waiting.isEmpty() && shortReads < config.readers() && hasPlaceFor(read)) {
                for (var worker : workers) {
                    if (worker.read != null || !worker.permanent) continue;
                    worker.borrower = Thread.currentThread();
                    worker.assign(read, Lane.SHORT);
                    watchdog.set(watch);
                    return worker;
                }
            }
            return null; // the read takes its turn in the queue
        } finally {
            lock.unlock();
        }
    }

    /// Runs something else that reads, exactly once and without a limit of its own, and waits for its end.
    ///
    /// @throws ReadersClosedException as [#read]
    void run(Work work) {
        put(new Read.Task(work)).await();
    }

    /// The same within a client's limit.
    void run(Work work, ReadLimit limit) {
        put(new Read.Task(work, true, limit, new CompletableFuture<>())).await();
    }

    /// Opens a connection that is no part of the pool. The caller closes it.
    Reader openExtra() {
        return Reader.openExtra(config, scripts, settings, largeValues);
    }

    /// Runs a read without waiting for its end.
    ///
    /// @return fails as [#read] does
    CompletableFuture<Boolean> start(Request request, ResultSink results, Cancellation cancellation) {
        try {
            return put(new Read.Query(request, results, cancellation)).done();
        } catch (ReadersClosedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Read put(Read read) {
        lock.lock();
        try {
            if (closed) throw new ReadersClosedException();
            if (waiting.size() >= config.readQueueSizeMax()) throw queueIsFull();
            waiting.add(read);
            dispatch();
            watchdog.set(watch);
            return read;
        } finally {
            lock.unlock();
        }
    }

    private OverloadedException queueIsFull() {
        return new OverloadedException("read queue is full, size=" + config.readQueueSizeMax());
    }

    /// Starts all reads that may start. With the lock held.
    private void dispatch() {
        if (closed) return;
        while (!deferred.isEmpty() && hasPlaceFor(deferred.getFirst())) {
            idleWorker().assign(deferred.removeFirst(), Lane.LONG);
        }
        while (shortReads < config.readers() && !waiting.isEmpty()) {
            var read = System.nanoTime() - newestFirstUntilNanos < 0 ? waiting.removeLast() : waiting.removeFirst();
            if (hasPlaceFor(read)) idleWorker().assign(read, Lane.SHORT);
            else if (read instanceof Read.Query) idleWorker().assign(read, Lane.TRIAL);
            else defer(read);
        }
    }

    // backups and the node's own work have places in reserve, so that queries cannot hold them up; transactions,
    // which cannot run as trials, may use all of them but one
    private boolean hasPlaceFor(Read read) {
        var reserve = read instanceof Read.Task task ? config.readers() - (task.ofClient() ? 1 : 0) : 0;
        return placesTaken < PLACES_PER_READER * config.readers() + reserve;
    }

    private void defer(Read read) {
        if (closed) read.failSoon(new ReadersClosedException());
        else if (deferred.size() >= config.readQueueSizeMax()) read.failSoon(queueIsFull());
        else if (read instanceof Read.Task task && !task.ofClient()) deferred.addFirst(read);
        else deferred.addLast(read);
    }

    // the first one, so that extra connections become idle
    private Worker idleWorker() {
        for (var worker : workers) {
            if (worker.read == null && !worker.retired) return worker;
        }
        var extra = new Worker(null);
        extra.thread.start();
        workers.add(extra);
        return extra;
    }

    private void watch() {
        memory.check(tick());
        for (var worker : workers) worker.interruptIfStopped();
    }

    /// Answers the waiting reads that were stopped, and makes room for the others.
    ///
    /// @return the reads that have run for a tick or longer, the oldest first
    private List<ReadLimit> tick() {
        lock.lock();
        try {
            waiting.removeIf(Read::answerIfStopped);
            deferred.removeIf(Read::answerIfStopped);
            var now = System.nanoTime();
            var watched = new ArrayList<>(workers);
            watched.removeIf(worker -> worker.read == null || now - worker.begunNanos < Ticker.TICK_NANOS);
            watched.sort(Comparator.comparingLong(worker -> worker.begunNanos - now));
            watched.forEach(Worker::stopIfBorrowerIsInterrupted);
            var excess = waiting.size();
            for (var worker : watched) {
                if (now - worker.begunNanos < longNanos) break;
                if (worker.lane == Lane.SHORT) worker.moveTo(Lane.LONG);
                else if (worker.lane == Lane.TRIAL && excess-- > 0) worker.endTrialIfLong(now);
            }
            dispatch();
            if (shortReads == 0 && placesTaken == 0) watchdog.clear();
            return watched.stream()
                    .map(worker -> worker.running)
                    .filter(limit -> !limit.equals(ReadLimit.NONE))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /// Stops the reads that run for longer than this.
    ///
    /// @param why told to those who asked
    void stopOlderThan(Duration age, String why) {
        for (var worker : workers) {
            var running = worker.running;
            if (running.ageNanos() > age.toNanos()) running.stop(why);
        }
    }

    @Override
    public void close() {
        close("stopped: the node is stopping");
    }

    /// Stops all reads and waits for the threads to end.
    ///
    /// @param why told to the reads that are stopped
    void close(String why) {
        var left = new ArrayList<Read>();
        lock.lock();
        try {
            closed = true;
            left.addAll(deferred);
            left.addAll(waiting);
            deferred.clear();
            waiting.clear();
        } finally {
            lock.unlock();
        }
        watchdog.close();
        var threads = workers.stream().map(worker -> worker.thread).toList();
        threads.forEach(Thread::interrupt);
        var interrupted = false;
        for (var thread : threads) {
            while (thread.isAlive()) {
                for (var worker : workers) {
                    worker.running.stop(why);
                    worker.interruptIfStopped();
                }
                try {
                    thread.join(Duration.ofMillis(10));
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        }
        for (var read : left) read.done().completeExceptionally(new ReadersClosedException());
        if (interrupted) Thread.currentThread().interrupt();
    }

    /// What a worker's read counts as.
    private enum Lane {
        IDLE(0, 0),
        SHORT(1, 1),
        LONG(0, 1),
        TRIAL(1, 0);

        private final int shortReads;
        private final int places;

        Lane(int shortReads, int places) {
            this.shortReads = shortReads;
            this.places = places;
        }
    }

    private final class Worker {
        private final boolean permanent;
        private final Thread thread;
        private final Condition assigned = lock.newCondition();
        private volatile @Nullable Reader reader; // an extra worker opens its own
        private volatile ReadLimit running = ReadLimit.NONE;
        private volatile long trialCpuNanos; // processor time of the thread when its last trial began
        private @Nullable Read read; // guarded by lock, like the next four
        private @Nullable Thread borrower; // runs the read in the place of the worker's thread
        private Lane lane = Lane.IDLE;
        private long begunNanos;
        private boolean retired;
        private boolean trial; // the worker's thread only

        Worker(@Nullable Reader reader) {
            this.reader = reader;
            permanent = reader != null;
            thread = Thread.ofPlatform()
                    .name("sqlite-reader-" + workersStarted++)
                    .unstarted(this::work);
        }

        void assign(Read next, Lane first) {
            read = next;
            begunNanos = System.nanoTime();
            moveTo(first);
            if (borrower == null) assigned.signal();
        }

        void moveTo(Lane next) {
            shortReads += next.shortReads - lane.shortReads;
            placesTaken += next.places - lane.places;
            lane = next;
        }

        // age alone does not tell: a pause of the JVM or a crowded processor makes every read old
        void endTrialIfLong(long now) {
            var cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()) - trialCpuNanos;
            if (cpuNanos >= longNanos / 4 || now - begunNanos >= longNanos * 10) running.abandon();
        }

        void stopIfBorrowerIsInterrupted() {
            if (borrower != null && borrower.isInterrupted()) running.stop(Cancellation.CLIENT_GONE);
        }

        void interruptIfStopped() {
            var open = reader;
            if (open != null) open.interruptIfStopped();
            running.interruptElsewhere();
        }

        private void work() {
            try {
                while (serveNext()) {}
            } finally {
                var open = reader;
                if (open != null) open.close();
                workers.remove(this);
            }
        }

        /// A method of its own, so that no variable keeps the last read alive while the thread waits.
        private boolean serveNext() {
            var next = take();
            if (next == null) return false;
            release(next, serve(next));
            return true;
        }

        /// Waits for a read.
        ///
        /// @return null if the worker is to end
        private @Nullable Read take() {
            lock.lock();
            try {
                var left = IDLE_NANOS;
                while (borrower != null || (read == null && !closed && left > 0)) {
                    try {
                        if (permanent) assigned.await();
                        else left = assigned.awaitNanos(left);
                    } catch (InterruptedException _) {
                        // the pool is closing
                    }
                }
                if (read != null && closed) read.failSoon(new ReadersClosedException());
                retired = read == null || closed;
                trial = lane == Lane.TRIAL;
                return retired ? null : read;
            } finally {
                lock.unlock();
            }
        }

        /// @return false if the read has to start again
        private boolean serve(Read next) {
            if (trial && next instanceof Read.Query query) return serveAsTrial(query);
            try {
                run(next.limit(), next::run);
                next.done().complete(true);
            } catch (RuntimeException | Error e) {
                next.done().completeExceptionally(e);
            }
            return true;
        }

        private boolean serveAsTrial(Read.Query query) {
            var limit = query.limit().forTrial();
            var results = new BufferedResults(limit);
            trialCpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            try {
                run(limit, open -> open.read(query.request(), limit, results));
                if (limit.isAbandoned()) return false;
                query.answerSoon(results::handOver);
            } catch (RuntimeException | Error e) {
                if (limit.isAbandoned()) return false;
                query.failSoon(e);
            }
            return true;
        }

        private void run(ReadLimit limit, Consumer<Reader> work) {
            var open = reader;
            if (open == null) {
                open = openExtra();
                reader = open;
            }
            running = limit;
            try {
                work.accept(open);
            } finally {
                running = ReadLimit.NONE; // before the caller hears of the end, who may count the busy ones
            }
        }

        // only after the read was completed: what depends on that runs in this thread, and may block
        private void release(Read served, boolean answered) {
            lock.lock();
            try {
                read = null;
                borrower = null;
                if (closed) assigned.signal();
                moveTo(Lane.IDLE);
                if (!answered) {
                    defer(served);
                    // more long reads may be in the queue, and each would delay a new short one by its trial
                    newestFirstUntilNanos = System.nanoTime() + longNanos;
                }
                dispatch();
            } finally {
                lock.unlock();
            }
        }
    }
}
