// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Halt;
import org.rqlite.security.Tls;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedDatabase;
import org.rqlite.store.apply.ApplyStop;
import org.rqlite.store.apply.ApplyWatch;
import org.rqlite.store.apply.EntryApplier;
import org.rqlite.store.apply.KeySlots;
import org.rqlite.store.apply.StateMachine;
import org.rqlite.store.apply.UploadFile;
import org.rqlite.store.disk.VoteFolder;
import org.rqlite.store.peer.RaftGreetings;
import org.rqlite.store.propose.NotAppendedException;
import org.rqlite.store.propose.Proposer;
import org.rqlite.store.snapshot.FollowerCatchUp;
import org.rqlite.store.snapshot.SnapshotFetcher;
import org.rqlite.store.wait.Deadlines;
import org.rqlite.store.wait.HaltLatch;
import org.rqlite.store.wait.Polling;

/// One node of the consensus layer: the node-to-node port, the group once the node is in one, and what stands
/// between them and the database.
///
/// Any thread may ask; with no group every question has an answer: nobody leads, nothing is committed.
public final class RaftNode implements AutoCloseable {
    private static final Duration REPLICATION_WAIT = Duration.ofSeconds(1); // for entries that were sent

    private final RaftConfig config;
    private final HaltLatch halt;
    private final RaftCounters counters;
    private final ClientId self = ClientId.randomId();
    private final RaftPeerId peerId;
    private final StateMachine apply;
    private final FollowerCatchUp catchUp;
    private final Proposer proposer;
    private final PeerResolver resolver;
    private final Appenders appenders;
    private final EarlyElection election;
    private final GroupServer server;
    private final MembershipChanges changes;
    private final Deadlines deadlines = Deadlines.start("raft-deadlines");
    private final LocalRaftState state;
    private final GroupWatch groups;
    private final SnapshotRequests snapshots;
    private final RaftWatch watch;
    private final CommitBatching batching = new CommitBatching(System::nanoTime);
    private final ApplyWatch applyWatch = new ApplyWatch();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private RaftNode(Parts parts, RaftConfig config, HaltLatch halt) throws IOException {
        this.config = config;
        this.halt = halt;
        this.counters = parts.counters();
        this.peerId = RaftPeerId.valueOf(config.nodeId());
        this.state = parts.state();
        this.proposer = new Proposer(this::append, state.applied()::get, parts.clock(), parts.random());
        var applier = new EntryApplier(
                parts.database(), new UploadFile(config.uploads()), proposer, parts.clock(), state.applied());
        this.apply = new StateMachine(applier, halt);
        halt.whenShut(apply::stop);
        halt.whenShut(state::halt);
        this.catchUp = new FollowerCatchUp(
                parts.peers().fetcher(),
                () -> apply.applied().at().index(),
                () -> apply.told().index());
        var redials = new Redials();
        this.resolver = PeerResolver.register(
                parts.peers().addressOf(), parts.peers().greetings(), new VoteGuard(this::votes), redials);
        resolver.whenDead(halt);
        this.appenders = new Appenders(config.nodeId(), config.times().commitTimeout());
        this.election = new EarlyElection(config, state, resolver.threads());
        this.server = serve(parts);
        this.changes = new MembershipChanges(self, peerId);
        this.groups =
                new GroupWatch(new GroupWatch.Parts(server, config.nodeId(), apply, catchUp, redials, resolver, halt));
        this.snapshots = new SnapshotRequests(self, peerId, server, apply, parts.database(), config.trigger());
        this.watch = RaftWatch.start(
                List.of(
                        groups,
                        () -> applyWatch.look(apply.position(), System.nanoTime()),
                        new FollowerWatch(
                                server,
                                parts.peers().addressOf(),
                                config.times().heartbeatTimeout()),
                        () -> proposer.giveUpAfter(config.times().applyTimeout().toNanos()),
                        () -> proposer.expire(System.nanoTime()),
                        snapshots::check,
                        this::endUnfinished),
                halt);
    }

    /// What a node is made of besides its settings.
    ///
    /// @param database where entries are applied
    /// @param state kept up to date by the node; starts as what the database was recovered to
    /// @param clock stamps requests
    /// @param random seeds requests; used by one thread at a time
    /// @param peers how other nodes are reached
    /// @param counters of this node
    public record Parts(
            AppliedDatabase database,
            LocalRaftState state,
            InstantSource clock,
            RandomGenerator random,
            Peers peers,
            RaftCounters counters) {}

    /// How other nodes are reached.
    ///
    /// @param service served at the port beside the log
    /// @param greetings go with the calls of the log
    /// @param addressOf `host:port` of a node by its id, asked at each connection, from any thread
    /// @param fetcher pulls a snapshot
    /// @param tls with which they are dialed
    public record Peers(
            NodeService service,
            RaftGreetings greetings,
            Function<String, Optional<String>> addressOf,
            SnapshotFetcher fetcher,
            Optional<Tls> tls) {}

    /// Starts the node: opens its port, and its group if the folder has one.
    ///
    /// When it returns, the port is served; nobody may lead yet.
    ///
    /// @param parts what it is made of
    /// @param config settings
    /// @param halt is told when the node is broken
    /// @return the node, to be closed
    /// @throws IOException if the log cannot be opened or the port cannot be bound
    public static RaftNode start(Parts parts, RaftConfig config, Halt halt) throws IOException {
        return new RaftNode(parts, config, HaltLatch.of(halt));
    }

    /// Adds a check that is run ten times a second until the node is closed, after the checks that were added earlier.
    ///
    /// @param check must be short; if it throws, the node halts
    public void watch(Runnable check) {
        watch.add(check);
    }

    /// The group that the node is in.
    ///
    /// @return empty if it is in none
    public Optional<UUID> cluster() {
        return server.group().map(Group::cluster);
    }

    /// Makes the group with its first members, durably. Does nothing if the group is there and has a
    /// configuration; so a member calls it again at each start until it knows that the group has one (F6).
    ///
    /// @param cluster the group
    /// @param voterIds its members, this node among them
    /// @throws IOException if the disk refuses
    /// @throws IllegalStateException if the node is in another group
    public void found(UUID cluster, List<String> voterIds) throws IOException {
        if (!voterIds.contains(config.nodeId()))
            throw new IllegalArgumentException(config.nodeId() + " is not among " + voterIds);
        server.found(cluster, voterIds);
    }

    /// Makes the group without a configuration, durably: the node is silent in it until the leader adds it. If
    /// it is in the group it stays so; a removed member is ready to be added again.
    ///
    /// @param cluster the group
    /// @throws IOException if the disk refuses
    /// @throws IllegalStateException if the node is in another group
    public void awaitMembership(UUID cluster) throws IOException {
        server.await(cluster);
    }

    /// Leaves the group and deletes its log, durably (F6). Does nothing if the node is in none.
    ///
    /// @throws IOException if the disk refuses
    /// @throws IllegalStateException if something was applied: then the group was alive
    public void delete() throws IOException {
        if (applied().record().isPresent())
            throw new IllegalStateException("the group has applied " + applied().at());
        server.delete();
    }

    /// What the log has made of this node so far.
    ///
    /// @return the state after the last group applied
    public Applied applied() {
        return apply.applied();
    }

    /// The entry that is being applied, and for how long.
    ///
    /// @return as of a tenth of a second ago; empty if none is
    public Optional<ApplyWatch.Stay> applying() {
        return applyWatch.stay();
    }

    /// Takes what is to enter the log.
    ///
    /// @return for the whole life of the node
    public Proposer proposer() {
        return proposer;
    }

    /// The slots of idempotency keys.
    public KeySlots keys() {
        return state.applied().keys();
    }

    /// The node's current state, for reports.
    ///
    /// @return as far as it can be told; a closed node is `Shutdown`
    public RaftView view() {
        return server.group()
                .map(group -> RaftView.of(group, apply.clean(), proposer.waiting()))
                .orElseGet(() -> RaftView.outside(apply.clean()));
    }

    /// This node's state in its group.
    ///
    /// @return for the whole life of the node
    public RaftState state() {
        return state;
    }

    /// What ends waits in time.
    ///
    /// @return ends with the node
    public Deadlines deadlines() {
        return deadlines;
    }

    /// The configuration in force.
    ///
    /// @return [Members#NONE] if the node is in no group, or waits to be added to one
    public Members members() {
        return state.members();
    }

    /// Whether this node leads.
    ///
    /// @return true if it leads and has applied everything that earlier terms committed
    public boolean isReadyLeader() {
        return state.readyTerm().isPresent();
    }

    /// Whether this node leads, ready or not.
    ///
    /// @return what it believes
    public boolean isLeader() {
        return server.group()
                .filter(group -> group.division().getInfo().isLeader())
                .isPresent();
    }

    /// The leader as far as this node knows; cheaper than [#view()].
    ///
    /// @return its id; empty if none is known, or the node is in no group
    public Optional<String> leaderId() {
        return server.group()
                .flatMap(group -> Optional.ofNullable(group.division().getInfo().getLeaderId()))
                .map(Object::toString);
    }

    /// The leader once it serves: what is asked of it then is done at once.
    ///
    /// @return its id; empty while none is known or ready, or this node has started and not caught up
    public Optional<String> servingLeader() {
        return state.servingLeader();
    }

    /// The highest index known to be committed.
    ///
    /// @return counted from 0; -1 for none
    public long commitIndex() {
        return state.commitIndex();
    }

    /// The current term.
    ///
    /// @return 0 or more; 0 if the node is in no group
    public long term() {
        return server.group()
                .map(group -> group.division().getInfo().getCurrentTerm())
                .orElse(0L);
    }

    /// How long each follower has not answered this leader, by id; empty on a node that does not lead.
    public Map<String, Duration> silences() {
        return server.group().map(group -> Followers.silences(group.division())).orElse(Map.of());
    }

    /// Whether this node was a member and is none any more, as far as it knows: then nobody tells it anything.
    /// It keeps its log and can be added again as it is.
    ///
    /// @return false if it is a member, or never was one
    public boolean isRemoved() {
        return groups.isRemoved();
    }

    /// Adds a node, or makes a learner a voter or a voter a learner. On the leader. Returns once it is
    /// committed.
    ///
    /// @param id waits for membership in this group
    /// @param voter or else learner
    /// @param timeout longest wait
    /// @throws MembershipException if it did not come about
    public void add(String id, boolean voter, Duration timeout) throws MembershipException {
        changes.add(server.server(), leading(), id, voter, timeout);
    }

    /// Removes a node. On the leader. Returns once it is committed; does nothing if it is no member.
    ///
    /// @param id not the leader itself: transfer first
    /// @param timeout longest wait
    /// @throws MembershipException if it did not come about
    public void remove(String id, Duration timeout) throws MembershipException {
        changes.remove(server.server(), leading(), id, timeout);
    }

    /// Hands leadership over. On the leader. Writes that come meanwhile wait, then are refused as certainly not
    /// written.
    ///
    /// @param successor a voter; any that keeps up if empty. One that is silent or lags behind is refused.
    /// @param timeout longest wait
    /// @throws MembershipException if it did not come about
    public void transferTo(Optional<String> successor, Duration timeout) throws MembershipException {
        new HandOver(config, proposer, apply, appenders, changes).to(successor, leading(), timeout);
    }

    /// Tells a follower at once how far the log is committed, if it does not know: somebody there waits for it.
    /// On the leader; else nothing happens. Does not block.
    ///
    /// @param follower its id
    public void tellCommit(String follower) {
        appenders.tell(follower);
    }

    /// Notes that somebody reads here, so that a follower applies each entry as soon as it can.
    public void noteRead() {
        batching.read();
    }

    /// Waits until an entry is applied here; returns whether it is.
    ///
    /// @param index of the entry
    /// @param timeout longest wait
    /// @return false if the time was over
    public boolean awaitApplied(long index, Duration timeout) {
        return apply.await(index, timeout, deadlines);
    }

    /// Folds what was applied into the main database file now, so that another node can copy it.
    ///
    /// @param timeout longest wait
    /// @return whether the main file holds all that was applied before the call
    public boolean takeSnapshot(Duration timeout) {
        return snapshots.take(timeout);
    }

    /// Looks addresses up anew for all connections to other nodes; after the address book has changed.
    public void addressesChanged() {
        resolver.refresh();
    }

    /// Ends the node as a kill would: what was not applied stays in the log, no snapshot is taken. Then [#close()].
    public void abandon() {
        halt.shut();
    }

    /// Whether the node has halted or was abandoned: its database may be wrong.
    public boolean isHalted() {
        return halt.isShut();
    }

    /// Completes once log and applier have ended. That is after [#close()] if it gave up waiting for the applier.
    public CompletableFuture<Boolean> ended() {
        return ended;
    }

    /// Ends the node: takes no more requests, takes a snapshot, stops Ratis. If applying what is committed takes long,
    /// it is given up and no snapshot is taken. May be called twice.
    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) return;
        watch.close();
        election.close();
        proposer.close();
        Polling.until(() -> !proposer.hasEntriesInFlight(), REPLICATION_WAIT);
        Runnable closeLog = () -> {
            server.close();
            apply.close();
            ended.complete(true);
        };
        var _ = ApplyStop.during(closeLog, apply);
        proposer.giveUp("node is stopping");
        resolver.close();
        deadlines.close();
        counters.closed();
    }

    private GroupServer serve(Parts parts) throws IOException {
        var filter = new RaftCallFilter(config.nodeId(), this::votes, catchUp::heard);
        halt.whenShut(filter::halt);
        try {
            return GroupServer.start(
                    new GroupServer.Parts(
                            self,
                            state,
                            group -> {
                                counters.logOpens(config.nodeId(), group);
                                return new RatisStateMachine(
                                        self, apply, catchUp, new RoleEvents(counters, proposer), halt);
                            },
                            resolver,
                            filter,
                            List.of(
                                    new TransitionVoteCalls(new TransitionVotes(config.nodeId(), state)),
                                    new EarlyElectionCalls(election),
                                    batching,
                                    new ForcedConfirmations(state),
                                    parts.peers().greetings()),
                            parts.peers().service(),
                            appenders,
                            () -> apply.clean().index(),
                            parts.peers().tls()),
                    config);
        } catch (IOException | RuntimeException e) {
            resolver.close();
            apply.close();
            deadlines.close();
            counters.closed();
            throw e;
        }
    }

    /// The folder of the vote, once there is a group. Ratis's threads ask for it while the server starts.
    private Optional<VoteFolder> votes() {
        return state.group()
                .map(Group::cluster)
                .or(config::clusterId)
                .map(cluster -> new VoteFolder(RaftConfig.logFolder(config.folder(), cluster)));
    }

    private CompletableFuture<@Nullable Void> append(long number, byte[] entry) throws IOException {
        var group = server.group().filter(_ -> !isHalted()).orElseThrow(NotAppendedException::new);
        // a loss of leadership after this leaves its fate unknown
        if (!group.division().getInfo().isLeader()) throw new NotAppendedException();
        return group.submit(RaftClientRequest.newBuilder().setClientId(self).setServerId(peerId), number, entry)
                .thenCompose(reply -> reply.isSuccess()
                        ? CompletableFuture.completedFuture(null) // the results came by [#applied]
                        : CompletableFuture.failedFuture(reply.getException()));
    }

    private void endUnfinished() {
        if (applied().record().flatMap(record -> record.upload()).isPresent() && isReadyLeader()) proposer.tidy();
    }

    private Group leading() throws MembershipException {
        return server.group()
                .filter(group -> group.division().getInfo().isLeader())
                .orElseThrow(() -> new MembershipException(MembershipException.Kind.NOT_LEADER, "not leader"));
    }
}
