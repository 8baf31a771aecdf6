// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.jspecify.annotations.Nullable;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.apply.AppliedDatabase;
import org.rqlite.store.apply.StateMachine;
import org.rqlite.store.apply.WalWriteback;
import org.rqlite.store.wait.Polling;

/// Asks Ratis for snapshots (Ongaro §5), which is the only way to take one: when they are due, and when somebody
/// waits for one.
final class SnapshotRequests {
    private static final System.Logger LOG = System.getLogger(SnapshotRequests.class.getName());
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final long PATIENCE_NANOS = Duration.ofSeconds(60).toNanos(); // with transactions (T4)
    private static final long PATIENCE_WAL_BYTES = 256L << 20;
    private static final long STEP = Duration.ofMillis(500).toNanos(); // then it is asked for again

    private final ClientId self;
    private final RaftPeerId peerId;
    private final GroupServer server;
    private final StateMachine apply;
    private final AppliedDatabase database;
    private final SnapshotTrigger trigger; // the watch's thread
    private final WalWriteback writeback; // the watch's thread
    private @Nullable Long dueSinceNanos; // of one that waits for transactions; the watch's thread
    private Wal wal = new Wal(0, 0, 0); // the watch's thread

    /// The size of the WAL, and the last entries applied and in the main file when it was asked for.
    private record Wal(long applied, long clean, long bytes) {}

    SnapshotRequests(
            ClientId self,
            RaftPeerId peerId,
            GroupServer server,
            StateMachine apply,
            AppliedDatabase database,
            StoreConfig.Snapshots limits) {
        this.self = self;
        this.peerId = peerId;
        this.server = server;
        this.apply = apply;
        this.database = database;
        this.trigger = new SnapshotTrigger(limits, System.nanoTime());
        this.writeback = new WalWriteback(apply::forceWal);
    }

    /// Asks for one if it is due; called now and then.
    void check() {
        var now = System.nanoTime();
        var applied = apply.applied().at().index();
        var clean = apply.clean().index();
        var entries = applied - clean;
        // an idle node does not ask the disk all the time
        if (entries > 0 && (wal.applied() != applied || wal.clean() != clean)) {
            wal = new Wal(applied, clean, database.walBytes());
            writeback.grown(wal.bytes());
        }
        // what a load has made of the main file is a snapshot, of which Ratis does not know
        if (apply.isCleanUntold() && trigger.isDueToTell(now)) request();
        else if (dueSinceNanos == null
                && trigger.isDue(entries, wal.bytes(), now)
                && !SnapshotTrigger.isAwaited(followers(), applied, wal.bytes())) dueSinceNanos = now;
        var since = dueSinceNanos;
        if (since == null) return;
        var waits = now - since < PATIENCE_NANOS && wal.bytes() < PATIENCE_WAL_BYTES;
        if (entries > 0 && database.servesTransactions() && (waits || !database.drainPins())) return;
        dueSinceNanos = null;
        if (entries > 0) request();
    }

    /// Takes one now; see [RaftNode#takeSnapshot].
    boolean take(Duration timeout) {
        var wanted = apply.applied().at().index();
        var end = System.nanoTime() + timeout.toNanos();
        while (apply.clean().index() < wanted) {
            var left = end - System.nanoTime();
            if (left <= 0 || server.group().isEmpty() || Thread.currentThread().isInterrupted()) return false;
            Polling.until(database::drainPins, Duration.ofNanos(left));
            request();
            Polling.until(() -> apply.clean().index() >= wanted, Duration.ofNanos(Math.min(left, STEP)));
        }
        return true;
    }

    private List<Followers.Follower> followers() {
        return server.group().map(group -> Followers.of(group.division())).orElse(List.of());
    }

    private void request() {
        var group = server.group();
        if (group.isEmpty()) return;
        var request =
                SnapshotManagementRequest.newCreate(self, peerId, group.get().id(), 0, TIMEOUT.toMillis(), 1);
        var _ = server.server().snapshotManagementAsync(request).whenComplete((_, error) -> {
            if (error == null) return;
            // Ratis ends whichever request is under way when the time of an earlier one is up
            var late = error.getCause() instanceof TimeoutIOException;
            LOG.log(
                    late ? Level.DEBUG : Level.WARNING,
                    "failed to take a snapshot, will retry at the next check",
                    error);
        });
    }
}
