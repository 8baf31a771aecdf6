// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.feed;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.rqlite.api.Diagnostic;
import org.rqlite.engine.log.Entry;
import org.rqlite.store.CaptureWish;
import org.rqlite.store.KeptChanges;
import org.rqlite.store.Outbox;
import org.rqlite.store.change.CaptureState;
import org.rqlite.store.change.ChangeFolder;
import org.rqlite.store.membership.MemberWishes;
import org.rqlite.store.raft.RaftNode;

/// Puts the wishes of the members into the record, on the leader (C1), and knows what the webhook may send.
public final class CaptureKeeper implements Outbox {
    private static final System.Logger LOG = System.getLogger(CaptureKeeper.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RaftNode raft;
    private final ChangeFolder folder;
    private final CaptureWish own;
    // these three belong to the thread of the node's watch
    private Map<String, CaptureWish> proposed = Map.of();
    private long proposedNanos = System.nanoTime() - PATIENCE.toNanos();
    private long warnedTerm = -1;

    public CaptureKeeper(RaftNode raft, ChangeFolder folder, CaptureWish own) {
        this.raft = raft;
        this.folder = folder;
        this.own = own;
    }

    /// Whether this node, as the leader, must take no write yet, because the write would not be captured.
    public boolean isPending() {
        return !own.equals(CaptureWish.NONE)
                && !isInForce()
                && raft.applied()
                        .record()
                        .filter(record -> record.featureLevel() < Entry.SectionSet.LEVEL)
                        .isEmpty();
    }

    private boolean isInForce() {
        return folder.state().wishes().containsValue(own);
    }

    /// Proposes what the record lacks; called often, by one thread.
    public void look(MemberWishes members) {
        var record = raft.applied().record().orElse(null);
        if (record == null || !raft.isReadyLeader()) return;
        if (record.featureLevel() < Entry.SectionSet.LEVEL) {
            if (!own.equals(CaptureWish.NONE))
                warn("changes are not captured until all nodes of the cluster have this version");
            return;
        }
        var wishes = new HashMap<String, CaptureWish>();
        for (var member : record.members()) {
            // a member that does not answer keeps the wish that it had
            var wish = members.of(member)
                    .map(CaptureState::of)
                    .orElse(folder.state())
                    .wishes()
                    .get(member.id());
            if (wish != null) wishes.put(member.id(), wish);
        }
        if (!wishes.equals(folder.state().wishes())) propose(wishes);
        else if (folder.state().hasWebhook() && own.webhookTables().isEmpty())
            warn(
                    "this node leads but has no -cdc-config, so changes wait for another leader: give all voters the flag");
    }

    private void propose(Map<String, CaptureWish> wishes) {
        if (wishes.equals(proposed) && System.nanoTime() - proposedNanos < PATIENCE.toNanos()) return;
        proposed = wishes;
        proposedNanos = System.nanoTime();
        LOG.log(
                Level.INFO,
                () -> wishes.isEmpty()
                        ? "capture of changes ends"
                        : "changes are captured for nodes " + new TreeSet<>(wishes.keySet()));
        raft.proposer().propose(new Entry.SectionSet(CaptureState.WISHES, CaptureState.encode(wishes)));
    }

    private void warn(String message) {
        if (warnedTerm != raft.term()) LOG.log(Level.WARNING, message);
        warnedTerm = raft.term();
    }

    /// What `/status` shows under `store.cdc`.
    public Diagnostic report() {
        return Diagnostic.section(Map.of(
                "enabled", Diagnostic.of(!own.equals(CaptureWish.NONE)),
                "registered", Diagnostic.of(folder.state().isOn()),
                "feed", Diagnostic.of(folder.state().hasFeed()),
                "size", Diagnostic.of(folder.bytes())));
    }

    @Override
    public boolean isSender() {
        return raft.isReadyLeader() && isInForce();
    }

    @Override
    public long delivered() {
        return folder.state().delivered();
    }

    @Override
    public void noteDelivered(long index) {
        if (isSender() && index > delivered()) raft.proposer().propose(CaptureState.delivery(index));
    }

    @Override
    public KeptChanges read(long after) {
        return folder.read(after, _ -> {});
    }

    @Override
    public void awaitAfter(long index, Duration timeout) {
        var _ = raft.awaitApplied(index, timeout); // it counts from 0
    }

    @Override
    public long newest() {
        return folder.newest();
    }
}
