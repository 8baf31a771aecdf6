// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;

/// One read that waits or runs in the [ReaderPool].
///
/// A sink may block, and so may what depends on [#done]. The methods that end a read "soon" therefore do it in a
/// virtual thread, and may be called with the pool's lock held.
sealed interface Read {
    ReadLimit limit();

    /// Completed once the sink is no longer in use.
    CompletableFuture<Boolean> done();

    void run(Reader reader);

    /// Ends a read that is not running, if it was cancelled or its time is over.
    ///
    /// @return whether it was
    boolean answerIfStopped();

    default void failSoon(Throwable error) {
        var _ = Thread.ofVirtual().name("read-answer").start(() -> done().completeExceptionally(error));
    }

    /// Waits for the end. An interrupt stops the read; its end is still waited for, since it may be using the sink.
    default void await() {
        var interrupted = false;
        try {
            while (true) {
                try {
                    done().get();
                    return;
                } catch (InterruptedException _) {
                    interrupted = true;
                    limit().stop(Cancellation.CLIENT_GONE);
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof RuntimeException cause) throw cause;
                    throw new IllegalStateException("read failed", e.getCause());
                }
            }
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /// A client's request, which can start again as long as its sink has seen nothing.
    record Query(Request request, ResultSink results, ReadLimit limit, CompletableFuture<Boolean> done)
            implements Read {
        Query(Request request, ResultSink results, Cancellation cancellation) {
            this(request, results, ReadLimit.of(request.dbTimeout(), cancellation), new CompletableFuture<>());
        }

        @Override
        public void run(Reader reader) {
            reader.read(request, limit, results);
        }

        @Override
        public boolean answerIfStopped() {
            if (!limit.reached()) return false;
            answerSoon(sink -> {
                for (var text : request.statements()) {
                    if (!text.sql().isEmpty()) sink.failed(ResultCodes.INTERRUPT, limit.reason());
                }
            });
            return true;
        }

        void answerSoon(Consumer<ResultSink> answer) {
            var _ = Thread.ofVirtual().name("read-answer").start(() -> {
                try {
                    answer.accept(results);
                    done.complete(true);
                } catch (RuntimeException | Error e) {
                    done.completeExceptionally(e);
                }
            });
        }
    }

    /// A backup, other work of the node, or a call of a transaction, which runs only once.
    record Task(ReaderPool.Work work, boolean ofClient, ReadLimit limit, CompletableFuture<Boolean> done)
            implements Read {
        Task(ReaderPool.Work work) {
            this(work, false, ReadLimit.of(Duration.ZERO, new Cancellation()), new CompletableFuture<>());
        }

        @Override
        public void run(Reader reader) {
            work.run(reader, limit);
        }

        @Override
        public boolean answerIfStopped() {
            if (!limit.reached()) return false;
            failSoon(new OverloadedException(ErrorCode.STOPPED, limit.reason()));
            return true;
        }
    }
}
