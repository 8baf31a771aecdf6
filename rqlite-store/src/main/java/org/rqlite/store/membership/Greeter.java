// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.rqlite.api.Halt;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.wait.HaltLatch;

/// Sends HELLO to all nodes that this one knows of, at start and by interval (S3): quickly while no leader is
/// known, seldom after that. A thread of its own.
final class Greeter implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Greeter.class.getName());
    private static final Duration SEEKING = Duration.ofSeconds(1);
    private static final Duration SETTLED = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int TARGETS_MAX = 64; // (I9)

    private final Self self;
    private final AddressBook book;
    private final PeerClient client;
    private final BooleanSupplier knowsLeader;
    private final Consumer<Heard> answered;
    private final Runnable addressesChanged;
    private final RandomGenerator random; // by the thread alone
    private final HaltLatch halt;
    private final LinkedHashSet<String> targets = new LinkedHashSet<>(); // guarded by itself
    private final Set<String> strangers = new LinkedHashSet<>(); // guarded by itself: named once
    private final Thread thread;
    private volatile List<String> remembered = List.of();
    private volatile boolean closed;

    /// @param answered told of each node that answers
    /// @param addressesChanged told when a node was heard to be elsewhere
    /// @param halt is told of a defect (A14)
    Greeter(
            Self self,
            AddressBook book,
            PeerClient client,
            BooleanSupplier knowsLeader,
            Consumer<Heard> answered,
            Runnable addressesChanged,
            RandomGenerator random,
            Halt halt) {
        this.self = self;
        this.book = book;
        this.client = client;
        this.knowsLeader = knowsLeader;
        this.answered = answered;
        this.addressesChanged = addressesChanged;
        this.random = random;
        this.halt = HaltLatch.of(halt);
        this.thread = Thread.ofPlatform()
                .name("greeter")
                .daemon()
                .uncaughtExceptionHandler(this.halt)
                .unstarted(this::run);
    }

    /// Starts the thread.
    Greeter start() {
        thread.start();
        return this;
    }

    /// Greets the node at this address, too, from now on: it was given to join, or a registry named it. The oldest
    /// give way.
    void target(String address) {
        synchronized (targets) {
            if (targets.add(address) && targets.size() > TARGETS_MAX) targets.removeFirst();
        }
    }

    /// Greets these addresses, too, until a leader is known. After that the members are where the book says, and
    /// whoever
    /// is at their former addresses must not take this node for one that has moved (S23).
    void targetUntilLed(List<String> addresses) {
        remembered = List.copyOf(addresses);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    // the thread's top frame
    private void run() {
        var wasKnown = false;
        try {
            while (!closed && !halt.isShut()) {
                if (wasKnown) remembered = List.of();
                var alone = self.member().raftAddress().equals(StoreConfig.Addresses.NOWHERE);
                if (self.cluster().isPresent() && !alone) greetAll();
                var known = knowsLeader.getAsBoolean();
                // one more round right after a leader came up: it does not know who is where yet
                pause(known && wasKnown ? SETTLED : SEEKING);
                wasKnown = known;
            }
        } catch (RuntimeException e) {
            if (!closed) halt.halt(Halt.Reason.DEFECT, "greeting other nodes failed", e);
        }
    }

    private void greetAll() {
        var known = new ArrayList<>(self.announcement());
        known.addAll(book.known());
        var hello = new Question.Hello(known);
        for (var address : addresses()) {
            var _ = client.asking(address, hello, TIMEOUT).whenComplete((heard, error) -> {
                if (heard != null) note(address, heard);
                else if (error != null) note(address, error);
            });
        }
    }

    private List<String> addresses() {
        var all = new LinkedHashSet<>(book.addresses());
        all.addAll(remembered);
        synchronized (targets) {
            all.addAll(targets);
        }
        all.remove(self.member().raftAddress());
        all.remove(StoreConfig.Addresses.NOWHERE); // the record has it for a moment after this node was alone
        return all.stream().limit(4L * TARGETS_MAX).toList();
    }

    private void note(String address, Heard heard) {
        answered.accept(heard);
        var changed = book.note(heard.from());
        if (!heard.from().member().raftAddress().equals(address)) misled(address);
        if (heard.answer() instanceof Answer.Known(var known)) {
            for (var announcement : known) changed |= book.note(announcement);
        }
        if (changed) addressesChanged.run();
    }

    private void note(String address, Throwable error) {
        var cause = error.getCause() == null ? error : error.getCause();
        if (!(cause instanceof PeerException e)) return;
        // at a member's address that is a matter of TLS, as a rule
        var misfit =
                e.kind() == PeerException.Kind.NOT_A_NODE && book.addresses().contains(address);
        if (!misfit && e.kind() != PeerException.Kind.OTHER_CLUSTER) return;
        misled(address);
        synchronized (strangers) {
            if (strangers.size() >= TARGETS_MAX || !strangers.add(String.valueOf(e.getMessage()))) return;
        }
        LOG.log(Level.WARNING, () -> String.valueOf(e.getMessage()));
    }

    /// A member's name may lead to somebody else for a moment, but a connection made then would last.
    private void misled(String address) {
        if (book.addresses().contains(address)) client.disconnect(address);
    }

    /// Waits for once to twice the time.
    private void pause(Duration least) {
        var end = System.nanoTime() + least.toNanos() + random.nextLong(least.toNanos());
        var leader = knowsLeader.getAsBoolean();
        while (!closed && System.nanoTime() - end < 0 && knowsLeader.getAsBoolean() == leader) {
            LockSupport.parkNanos(this, Duration.ofMillis(100).toNanos());
        }
    }
}
