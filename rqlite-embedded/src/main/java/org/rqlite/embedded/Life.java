// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Halt;
import org.rqlite.formation.StopRequest;
import org.rqlite.server.node.Node;

/// Runs a node from its start to its end on a thread of its own, as `rqlited` does on its main thread. Any thread.
final class Life implements Halt {
    private static final System.Logger LOG = System.getLogger(Life.class.getName());

    private final StopRequest stop = new StopRequest();
    private final CompletableFuture<Node> started = new CompletableFuture<>();
    private final AtomicReference<@Nullable NodeException> failure = new AtomicReference<>();
    private final Thread thread;
    private volatile Optional<String> ending = Optional.empty();
    private volatile boolean formed;
    private volatile boolean broken;

    private Life(Function<Halt, Node> start) {
        thread = thread("rqlite-node", () -> live(start));
    }

    /// A daemon that has nothing of the application's thread, and passes nothing of it on to the threads that it makes.
    static Thread thread(String name, Runnable work) {
        var thread = Thread.ofPlatform()
                .name(name)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .unstarted(work);
        thread.setContextClassLoader(Life.class.getClassLoader());
        return thread;
    }

    /// Blocks until the data directory is open.
    ///
    /// @throws NodeException if the node does not start; nothing of it is left then
    static Life start(Function<Halt, Node> start) {
        var life = new Life(start);
        life.thread.start();
        try {
            life.started.get();
            return life;
        } catch (ExecutionException e) {
            life.awaitEnd();
            var cause = Objects.requireNonNullElse(life.failure.get(), Objects.requireNonNullElse(e.getCause(), e));
            throw new NodeException("the node does not start: " + text(cause), cause);
        } catch (InterruptedException e) {
            life.stop();
            Thread.currentThread().interrupt();
            throw new NodeException("the start was interrupted; the node closes once its data directory is open", e);
        }
    }

    private static String text(Throwable cause) {
        var ours = cause.getClass().getName().startsWith("org.rqlite.") && cause.getMessage() != null;
        return ours ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private void live(Function<Halt, Node> start) {
        Node node;
        try {
            node = start.apply(this);
        } catch (RuntimeException | Error e) {
            started.completeExceptionally(e);
            return;
        }
        started.complete(node);
        try {
            node.form(stop);
            formed = true;
            stop.await();
        } catch (RuntimeException | Error e) {
            if (ending.isEmpty()) fail("the node has stopped: " + text(e), e);
        }
        try {
            if (broken) node.abandon();
            else node.close();
        } catch (RuntimeException | Error e) {
            fail("the node did not stop cleanly: " + text(e), e);
            node.abandon();
        }
    }

    @Override
    public void halt(Reason reason, String message, Throwable cause) {
        broken = true;
        fail("the node has stopped, reason=" + reason + ": " + message, cause);
    }

    /// The first failure tells the cause, and the others its consequences.
    private void fail(String message, Throwable cause) {
        if (!failure.compareAndSet(null, new NodeException(message, cause))) return;
        ending = Optional.of(message);
        stop.request();
        LOG.log(Level.ERROR, message, cause);
    }

    Node node() {
        return started.resultNow();
    }

    /// Whether the node has got into its cluster, and an automatic restore is done.
    boolean isFormed() {
        return formed;
    }

    /// Why the node takes no more calls; empty as long as it does.
    Optional<String> ending() {
        return ending;
    }

    Optional<NodeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /// Asks for the end. Does not block.
    void stop() {
        if (failure.get() == null) ending = Optional.of("the node is closed");
        stop.request();
    }

    /// Waits for an end that has begun. Each of its steps has a time limit, so an interrupt does not end the wait.
    void awaitEnd() {
        var interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }
}
