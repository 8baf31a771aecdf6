// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.SinkClosedException;
import org.rqlite.engine.sqlite.Cancellation;

/// One request of a stream, on the node that serves it. Its results go as one reply; if they are too large for that
/// the other node is told to fetch them, by a call of its own that holds their producer back (I9).
final class ServedRequest implements Forwarded {
    private final long number;
    private final long senderNumber;
    private final int size;
    private final Request request;
    private final ServedStream stream;
    private final PeerLimits limits;
    private final ResultPieces pieces;
    private final CompletableFuture<PeerCall> fetching = new CompletableFuture<>();
    private final CompletableFuture<Boolean> fetched = new CompletableFuture<>(); // all was handed over, or not
    private final Cancellation cancellation = new Cancellation();
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile Runnable ended = () -> {};
    private boolean last; // the end is being written; whoever serves
    private boolean large; // likewise
    private byte @Nullable [] whole; // what may be all; likewise

    /// @throws org.rqlite.engine.log.EntryFormatException if the frame holds no request
    ServedRequest(Frame.Run frame, ServedStream stream, PeerLimits limits) {
        this.number = frame.number();
        this.size = frame.request().length;
        this.request = ForwardCodec.decode(frame.request());
        this.senderNumber = ForwardCodec.number(frame.request());
        this.stream = stream;
        this.limits = limits;
        this.pieces = new ResultPieces(
                limits.pieceBytes() / 2,
                limits.rowBytesMax(),
                this::put,
                request.exact().isPresent());
    }

    long number() {
        return number;
    }

    /// What it took of the allowance, in bytes.
    int size() {
        return size;
    }

    @Override
    public Request request() {
        return request;
    }

    @Override
    public Cancellation cancellation() {
        return cancellation;
    }

    @Override
    public long senderNumber() {
        return senderNumber;
    }

    @Override
    public void whenEnded(Runnable action) {
        ended = action;
    }

    @Override
    public ResultSink results() {
        return pieces;
    }

    @Override
    public void served(Served served) {
        last = true;
        try {
            pieces.served(served);
        } catch (SinkClosedException e) {
            failed(e);
            return;
        }
        end();
    }

    @Override
    public void failed(Throwable why) {
        if (over.get()) return;
        if (why instanceof DatabaseException fault) {
            last = true;
            pieces.drop();
            try {
                pieces.fault(fault);
                end();
                return;
            } catch (SinkClosedException _) {
                // nobody is there to be told
            }
        }
        if (!over.compareAndSet(false, true)) return;
        ended.run();
        fetched.complete(false);
        if (why instanceof SinkClosedException || why instanceof DatabaseException) {
            stream.end(this, Reply.broken(number));
        } else {
            stream.broken(number, why);
            stream.end(this);
        }
    }

    private void end() {
        if (!over.compareAndSet(false, true)) return;
        ended.run();
        fetched.complete(true);
        var all = whole;
        if (large || all == null) stream.end(this);
        else stream.end(this, Reply.of(Reply.RESULTS, number, all));
    }

    /// Nobody waits for the results any more: the request is cancelled.
    void drop() {
        cancellation.cancel(Cancellation.CLIENT_GONE);
        fetching.completeExceptionally(new SinkClosedException("the other node is gone"));
    }

    /// Has the results sent by a call. Blocks until they are, or their producer gives up.
    ///
    /// @throws SinkClosedException if it gave up, or they are being fetched already
    void fetchedBy(PeerCall call) {
        if (!fetching.complete(call)) throw new SinkClosedException("no such results");
        call.whenCancelled(this::drop); // the next row may be a long time coming
        try {
            if (!fetched.get()) throw new SinkClosedException("the results were cut off");
        } catch (ExecutionException e) {
            throw new IllegalStateException("never fails", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SinkClosedException("interrupted");
        }
    }

    private void put(byte[] piece) {
        if (last && !large && whole == null) {
            whole = piece;
            return;
        }
        if (!large) {
            large = true;
            stream.reply(Reply.large(number));
        }
        var fetcher = fetcher();
        var before = whole;
        whole = null;
        if (before != null) fetcher.send(before);
        fetcher.send(piece);
    }

    private PeerCall fetcher() {
        try {
            return fetching.get(limits.stallMax().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException _) {
            throw new SinkClosedException(
                    "the other node took nothing for " + limits.stallMax().toSeconds() + " seconds");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SinkClosedException("interrupted while the other node took nothing");
        }
    }
}
