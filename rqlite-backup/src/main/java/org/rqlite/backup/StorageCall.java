// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.text.GoDuration;

/// A call of a storage on a thread of its own, so that neither a dead mount nor a silent server holds the caller.
///
/// Never for reading the node's database: an interrupt closes a file, and SQLite's locks go with any descriptor.
///
/// @param limit after which the work is given up
/// @param cancellation asked some times a second; says why the work is to end, if it is
record StorageCall(Duration limit, Supplier<Optional<String>> cancellation) {
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration CLEAN_UP_MAX = Duration.ofSeconds(2);

    static StorageCall within(Duration limit) {
        return new StorageCall(limit, Optional::empty);
    }

    /// @throws IOException for whatever went wrong, also in a plugin's code
    /// @throws DatabaseException if the work threw it
    <T> T run(Callable<T> work) throws IOException {
        var task = new FutureTask<>(work);
        var start = System.nanoTime();
        requireWanted(start);
        var thread = Thread.ofPlatform().daemon().name("storage").start(task);
        try {
            try {
                while (!thread.join(LOOK)) requireWanted(start);
                return task.get();
            } finally {
                thread.interrupt();
                thread.join(CLEAN_UP_MAX);
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof DatabaseException refused) throw refused;
            throw new IOException(reason(Objects.requireNonNullElse(e.getCause(), e)), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void requireWanted(long start) throws IOException {
        var why = cancellation.get();
        if (why.isPresent()) throw new IOException(why.get());
        if (System.nanoTime() - start > limit.toNanos())
            throw new IOException("not done within the timeout of " + GoDuration.format(limit));
    }

    /// The message, which for some faults of files is nothing but the path.
    static String reason(Throwable fault) {
        return switch (fault) {
            case AccessDeniedException e ->
                "no permission for " + e.getFile() + ": give it to the user who runs rqlited";
            case NoSuchFileException e -> e.getFile() + " does not exist";
            case FileAlreadyExistsException e -> e.getFile() + " is no directory";
            case NotDirectoryException e -> e.getFile() + " is no directory";
            case UnknownHostException e -> "unknown host " + e.getMessage();
            default -> Objects.requireNonNullElse(fault.getMessage(), fault.toString());
        };
    }
}
