// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.SinkClosedException;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.LostException;
import org.rqlite.jdbc.transport.Result;
import org.rqlite.jdbc.transport.Rows;

/// The rows of one attempt, which runs on a thread of its own and stays at most two pieces ahead of its reader. Only
/// [#close] is for other threads.
///
/// If the attempt fails after its first rows in a way that another may not, [#next] throws [LostException].
final class StreamedRows implements Rows {
    private static final long PIECE_BYTES = 256 << 10;
    // A query holds a connection of the node and keeps its WAL from being reset. The HTTP API waits as long.
    private static final Duration UNREAD_MAX = Duration.ofSeconds(30);
    private static final long SLICE_MILLIS = 20;

    private final Client client;
    private final Attempt attempt;
    private final Limits limits;
    private final Ending ending;
    private final BlockingQueue<Optional<Replies.Piece>> pieces = new ArrayBlockingQueue<>(1); // empty: look at answer
    private final CompletableFuture<Attempt.Answer> answer = new CompletableFuture<>();
    private Iterator<@Nullable Object[]> rows = Collections.emptyIterator();
    private boolean complete; // the last rows have been taken
    private @Nullable SQLException failure; // follows the last rows
    private final AtomicBoolean closed = new AtomicBoolean();

    /// What the owner of the attempt makes of its end.
    interface Ending {
        /// The whole answer has come, and no row has been handed out.
        List<Result> results(Attempt.Answer answer) throws SQLException;

        /// The first rows have come.
        default void begun(String stamp) {}

        /// The last row has been handed out.
        default void read(Attempt.Answer answer) {}

        /// The rows were closed before their end, and the attempt has been answered all the same. On another thread.
        default void unread(Attempt.Answer answer) {}

        /// The attempt has failed as a whole after some rows.
        default void refused(DatabaseException fault) {}
    }

    private StreamedRows(Client client, Attempt attempt, Limits limits, Ending ending) {
        this.client = client;
        this.attempt = attempt;
        this.limits = limits;
        this.ending = ending;
    }

    /// Runs a single query up to its first piece of rows, or to its end if it has less.
    ///
    /// @throws DatabaseException if it fails as a whole before that
    static List<Result> begin(Client client, Attempt attempt, Limits limits, Ending ending) throws SQLException {
        var stream = new StreamedRows(client, attempt, limits, ending);
        var _ = Thread.ofVirtual().name("rqlite-rows").start(stream::produce);
        var first = stream.take();
        if (first.isEmpty()) return ending.results(stream.answer());
        ending.begun(first.get().stamp());
        stream.rows = first.get().rows().iterator();
        return List.of(new Result.Done(first.get().columns(), stream, 0, OptionalLong.empty()));
    }

    private void produce() {
        try {
            answer.complete(attempt.run(new Replies(PIECE_BYTES, this::put)));
        } catch (RuntimeException | Error e) {
            answer.completeExceptionally(e);
        }
        var _ = pieces.offer(Optional.empty()); // wakes a reader that waits
    }

    private void put(Replies.Piece piece) {
        var start = System.nanoTime();
        try {
            while (!closed.get() && !client.isClosed() && System.nanoTime() - start < UNREAD_MAX.toNanos()) {
                if (pieces.offer(Optional.of(piece), SLICE_MILLIS, TimeUnit.MILLISECONDS)) return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new SinkClosedException("the rows were not read for " + UNREAD_MAX.toSeconds() + " seconds");
    }

    /// The next piece; empty once the attempt has ended.
    private Optional<Replies.Piece> take() throws SQLException {
        while (true) {
            var stop = limits.stop();
            if (stop.isPresent()) {
                close();
                throw client.stopped(stop.get());
            }
            if (closed.get()) return Optional.empty();
            var done = answer.isDone(); // before the queue is looked at, which may still have a piece
            try {
                var piece = pieces.poll(done ? 0 : SLICE_MILLIS, TimeUnit.MILLISECONDS);
                if (piece != null || done) return piece == null ? Optional.empty() : piece;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Attempt.Answer answer() throws LostException {
        if (!answer.isCompletedExceptionally()) return answer.resultNow();
        switch (answer.exceptionNow()) {
            case SinkClosedException unread -> throw new LostException(String.valueOf(unread.getMessage()), unread);
            case Error error -> throw error;
            case Throwable other -> throw (RuntimeException) other;
        }
    }

    @Override
    public @Nullable Object @Nullable [] next() throws SQLException {
        if (!rows.hasNext() && !complete) fetch();
        if (closed.get() && failure == null) return null; // the end of the rows, as Rows has it
        if (rows.hasNext()) return rows.next();
        if (failure != null) throw failure;
        if (closed.compareAndSet(false, true)) {
            ending.read(answer.resultNow());
            failure = answer.resultNow().replies().getFirst().error(limits).orElse(null);
            if (failure != null) throw failure;
        }
        return null; // likewise
    }

    private void fetch() {
        limits.restart();
        complete = true; // unless a piece comes
        try {
            var piece = take();
            complete = piece.isEmpty();
            if (closed.get()) return;
            rows = (complete
                            ? answer().replies().getFirst().rows()
                            : piece.get().rows())
                    .iterator();
        } catch (SQLException e) {
            failure = e;
        } catch (DatabaseException e) {
            ending.refused(e);
            failure = Tries.isPassing(e.code())
                    ? new LostException(String.valueOf(e.getMessage()), e)
                    : Tries.refused(e, limits);
        } catch (RuntimeException | Error e) { // such as a row that does not fit into the heap
            failure = new SQLException("a row could not be read", "HY000", e);
            throw e;
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        attempt.stop();
        var _ = answer.thenAcceptAsync(ending::unread, Thread.ofVirtual().name("rqlite-rows")::start);
    }
}
