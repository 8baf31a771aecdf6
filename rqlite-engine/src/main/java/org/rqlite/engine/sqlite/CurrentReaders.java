// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;

/// Runs reads on the file that is in use. One that finds the readers closed has not begun, and goes to the file that
/// takes their place.
///
/// @param now the connections at this moment
/// @param settled the connections once no exchange is under way; blocks
record CurrentReaders(EngineConfig config, Supplier<Connections> now, Supplier<Connections> settled) {
    void use(Consumer<Connections> read) {
        while (true) {
            var used = now.get();
            try {
                read.accept(used);
                return;
            } catch (ReadersClosedException e) {
                if (used.equals(settled.get())) throw new OverloadedException("the node is stopping");
            }
        }
    }

    /// Does work of the node's own. A reader's trouble is not the writer's: the node goes on.
    void work(String what, ReaderPool.Work work) {
        use(used -> used.readers().run(guarded(what, work)));
    }

    /// The same for a client's work, within its limit.
    void work(String what, ReadLimit limit, ReaderPool.Work work) {
        use(used -> used.readers().run(guarded(what, work), limit));
    }

    private ReaderPool.Work guarded(String what, ReaderPool.Work work) {
        return (reader, limit) -> {
            try {
                work.run(reader, limit);
            } catch (SqliteException e) {
                config.damage().notice(e);
                var stopped = e.primaryCode() == ResultCodes.INTERRUPT;
                throw new OverloadedException(what + " failed: " + (stopped ? limit.reason() : e.getMessage()));
            }
        };
    }

    void query(Request request, ResultSink results, Cancellation cancellation) {
        use(used -> used.readers().read(request, results, cancellation));
    }

    CompletableFuture<Boolean> start(Request request, ResultSink results, Cancellation cancellation) {
        return now.get().readers().start(request, results, cancellation).exceptionallyCompose(error -> {
            var cause = error instanceof CompletionException ? error.getCause() : error;
            return cause instanceof ReadersClosedException
                    ? again(request, results, cancellation)
                    : CompletableFuture.failedFuture(error);
        });
    }

    /// While another file takes this one's place, a thread waits for it.
    private CompletableFuture<Boolean> again(Request request, ResultSink results, Cancellation cancellation) {
        var done = new CompletableFuture<Boolean>();
        var _ = Thread.ofVirtual().name("read-again").start(() -> {
            try {
                query(request, results, cancellation);
                done.complete(true);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }
}
