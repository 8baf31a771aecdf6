// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.feed;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.store.change.ChangeFolder.Range;
import org.rqlite.store.change.ChangeTransfer;
import org.rqlite.store.raft.RaftNode;

/// Deletes the change files that have had their time, and fills holes from other members, so that any member
/// can take over a feed or the webhook.
public final class HistoryKeeper implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HistoryKeeper.class.getName());
    private static final Duration PATIENCE = Duration.ofMinutes(1); // for members that do not answer
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final RaftNode raft;
    private final ChangeTransfer transfer;
    private final Supplier<List<String>> others;
    private final InstantSource clock;
    private @Nullable Thread filling; // guarded by this
    private boolean closed; // likewise

    /// @param others the addresses of the other members
    public HistoryKeeper(RaftNode raft, ChangeTransfer transfer, Supplier<List<String>> others, InstantSource clock) {
        this.raft = raft;
        this.transfer = transfer;
        this.others = others;
        this.clock = clock;
    }

    /// Called often, by one thread. While the node catches up, its record is too old to say what is needed.
    public void look() {
        if (raft.servingLeader().isEmpty()) return;
        var folder = transfer.folder();
        try {
            folder.prune(clock.millis());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot delete a change file: " + e.getMessage());
        }
        var applied = folder.applied();
        folder.hole(new Range(folder.state().neededAfter(), applied)).ifPresent(this::beginFilling);
    }

    private synchronized void beginFilling(Range hole) {
        if (!closed && (filling == null || !filling.isAlive()))
            filling = Thread.ofVirtual().name("changes-fetch").start(() -> fill(hole));
    }

    private void fill(Range hole) {
        var end = System.nanoTime() + PATIENCE.toNanos();
        var answered = new HashSet<String>();
        while (!Thread.currentThread().isInterrupted()) {
            var addresses = others.get();
            for (var address : addresses)
                if (!answered.contains(address) && fetch(address, hole)) answered.add(address);
            if (answered.containsAll(addresses) || System.nanoTime() - end > 0)
                transfer.folder().giveUp(hole);
            if (transfer.folder().hole(hole).isEmpty()) return;
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private boolean fetch(String address, Range hole) {
        try {
            transfer.fetch(address, hole);
            return true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> "cannot fetch change files address=" + address + " error=" + e.getMessage());
            return false;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (filling == null) return;
        filling.interrupt();
        try {
            var _ = filling.join(PAUSE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
