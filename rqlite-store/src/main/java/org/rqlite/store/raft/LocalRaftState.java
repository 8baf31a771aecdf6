// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.util.LifeCycle;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.apply.AppliedState;

/// This node's state in its Raft group: whether it leads, and whether the leader that it knows can serve requests.
///
/// It is created before Ratis starts, so that Ratis's callbacks can use it. Until the [GroupServer] has entered a
/// group, there is no leader and nothing is committed. Any thread may call.
public final class LocalRaftState implements RaftState {
    private final String self;
    private final AppliedState applied;
    private volatile Optional<Group> group = Optional.empty(); // written by the GroupServer alone
    private volatile boolean caughtUp; // has once applied what its log held when it knew a leader first
    private volatile long wanted = Long.MAX_VALUE; // last entry of that, as far as no leader took it back
    private volatile boolean halted;

    /// @param self the id of this node
    public LocalRaftState(String self, AppliedState applied) {
        this.self = self;
        this.applied = applied;
    }

    AppliedState applied() {
        return applied;
    }

    Optional<Group> group() {
        return group;
    }

    void groupIs(Optional<Group> current) {
        group = current;
    }

    /// From now on no leader serves, whatever Ratis believes.
    void halt() {
        halted = true;
    }

    boolean isHalted() {
        return halted;
    }

    @Override
    public OptionalLong readyTerm() {
        var here = group;
        if (here.isEmpty() || halted) return OptionalLong.empty();
        var info = here.get().division().getInfo();
        var term = info.getCurrentTerm();
        var ready =
                info.isLeader() && info.isLeaderReady() && applied.get().at().term() == term;
        return ready && info.getCurrentTerm() == term ? OptionalLong.of(term) : OptionalLong.empty();
    }

    @Override
    public long commitIndex() {
        return group.map(here -> here.division().getRaftLog().getLastCommittedIndex())
                .orElse(-1L);
    }

    @Override
    public Members members() {
        return group.map(Group::members).orElse(Members.NONE);
    }

    /// The leader, once it can do what it is asked for: it has committed an entry of its term, and this node, if it
    /// has just started, has caught up with that. A node that lags later on still knows whom to ask.
    public Optional<String> servingLeader() {
        var here = group;
        if (here.isEmpty() || halted) return Optional.empty();
        var division = here.get().division();
        var term = division.getInfo().getCurrentTerm();
        var leader = Optional.ofNullable(division.getInfo().getLeaderId()).map(Object::toString);
        // a new read replica opens its log anew once it is a member, and then knows no leader for a moment
        var isStarting = division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
        if (leader.isEmpty() || isStarting) return Optional.empty();
        var serves = leader.get().equals(self) ? readyTerm().equals(OptionalLong.of(term)) : hasBegun(here.get(), term);
        return serves && division.getInfo().getCurrentTerm() == term ? leader : Optional.empty();
    }

    private boolean hasBegun(Group here, long term) {
        var newest = applied.get().at().term() == term;
        if (!caughtUp) caughtUp = newest && hasCaughtUp(here);
        if (newest || !caughtUp) return caughtUp;
        return here.committedEntry().filter(at -> at.term() == term).isPresent();
    }

    private boolean hasCaughtUp(Group here) {
        wanted = Math.min(wanted, here.lastEntry().map(TermIndex::index).orElse(-1L));
        return applied.get().at().index() >= wanted;
    }
}
