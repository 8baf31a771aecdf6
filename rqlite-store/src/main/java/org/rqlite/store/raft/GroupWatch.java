// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.util.LifeCycle;
import org.rqlite.api.Halt;
import org.rqlite.store.apply.StateMachine;
import org.rqlite.store.snapshot.FollowerCatchUp;

/// Looks after the group by time, where Ratis leaves a node to itself: a division that closed, a learner that
/// was never told to start, a snapshot that nobody calls for, connections that stay silent in an election.
///
/// On the watch's thread.
final class GroupWatch implements Runnable {
    private static final System.Logger LOG = System.getLogger(GroupWatch.class.getName());
    private static final Duration REOPEN_FIRST = Duration.ofSeconds(1);
    private static final Duration REOPEN_MAX = Duration.ofSeconds(30);
    private static final Duration STUCK = Duration.ofSeconds(2);
    private static final Duration SILENCE_FIRST = Duration.ofSeconds(2);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);

    private final GroupServer server;
    private final String self;
    private final StateMachine apply;
    private final FollowerCatchUp catchUp;
    private final Halt halt;
    private final Redials redials;
    private final PeerResolver resolver;
    private volatile boolean dismissed; // the leader said that this node is no member
    private long reopenNanos; // when to open a division again that was told to close
    private Duration reopenPace = REOPEN_FIRST;
    private Duration silence = SILENCE_FIRST; // that a connection is allowed
    private long silenceNanos; // when it began

    /// What it looks after.
    ///
    /// @param self id of this node
    record Parts(
            GroupServer server,
            String self,
            StateMachine apply,
            FollowerCatchUp catchUp,
            Redials redials,
            PeerResolver resolver,
            Halt halt) {}

    GroupWatch(Parts parts) {
        server = parts.server();
        self = parts.self();
        apply = parts.apply();
        catchUp = parts.catchUp();
        halt = parts.halt();
        redials = parts.redials();
        resolver = parts.resolver();
        rest();
    }

    /// Whether this node was a member and is none any more, as far as it knows. Any thread.
    boolean isRemoved() {
        if (dismissed) return true;
        var members = server.group().map(Group::members).orElse(Members.NONE);
        return !members.equals(Members.NONE) && !members.contains(self);
    }

    @Override
    public void run() {
        var group = server.group();
        try {
            if (group.isPresent()) look(group.get());
            else rest();
        } catch (IOException e) {
            halt.halt(Halt.Reason.CONSENSUS, "the log could not be opened again: " + e.getMessage(), e);
        }
    }

    private void look(Group group) throws IOException {
        var state = group.division().getInfo().getLifeCycleState();
        if (state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) {
            ended(group, state);
        } else if (catchUp.isStuck(STUCK)) {
            takeUnasked();
        } else if (state == LifeCycle.State.STARTING && isNewLearner(group)) {
            LOG.log(Level.INFO, "reopening the log as a read replica");
            server.reopen(() -> {});
        } else {
            lookForLeader(group);
        }
    }

    /// A division closes itself for good. It was told to if it asked for votes, or is no member: a removed
    /// node. But it may have been told on account of a change that did not come about, so it asks again, ever
    /// more rarely. In any other case only a new process helps (A14).
    private void ended(Group group, LifeCycle.State state) throws IOException {
        var asked = group.division().getInfo().getCurrentRole() == RaftPeerRole.CANDIDATE;
        if (!asked && group.members().contains(self)) {
            if (!server.group().equals(Optional.of(group))) return; // it is being left
            var why = "the consensus layer stopped by itself, state=" + state;
            halt.halt(Halt.Reason.CONSENSUS, why, new IllegalStateException(why));
            return;
        }
        var now = System.nanoTime();
        if (!dismissed) {
            LOG.log(Level.WARNING, "this node is no longer a member of the cluster");
            dismissed = true;
            reopenNanos = now + reopenPace.toNanos();
        }
        if (now - reopenNanos < 0) return;
        reopenPace = min(reopenPace.plus(reopenPace), REOPEN_MAX);
        server.reopen(() -> {});
        reopenNanos = System.nanoTime() + reopenPace.toNanos();
    }

    /// A snapshot was received for a leader that is none any more, and the new one does not call for it.
    private void takeUnasked() throws IOException {
        LOG.log(Level.INFO, "installing a snapshot that was received from a former leader");
        apply.pause();
        server.reopen(apply::replace);
        catchUp.installed();
    }

    /// Ratis starts a new voter when it has caught up, but a new learner never.
    private boolean isNewLearner(Group group) {
        var configured = group.division().getRaftConf().getLogEntryIndex();
        return group.members().learners().contains(self) && apply.applied().at().index() >= configured;
    }

    /// Without a leader, silent connections are made anew, ever more rarely.
    private void lookForLeader(Group group) {
        var leader = group.division().getInfo().getLeaderId();
        if (leader != null) {
            catchUp.leaderIs(leader.toString());
            rest();
            dismissed = false;
            reopenPace = REOPEN_FIRST;
            return;
        }
        var now = System.nanoTime();
        if (now - silenceNanos < silence.toNanos()) return;
        silenceNanos = now;
        silence = min(silence.plus(silence), SILENCE_MAX);
        server.slowFirstElection();
        for (var id : group.members().otherVoters(self)) {
            if (redials.wasSilent(id)) resolver.redial(id);
        }
    }

    /// No election is under way.
    private void rest() {
        redials.forget();
        silence = SILENCE_FIRST;
        silenceNanos = System.nanoTime();
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
