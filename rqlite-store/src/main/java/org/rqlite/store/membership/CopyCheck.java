// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.rqlite.api.Halt;
import org.rqlite.api.disco.HostPort;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.disk.CopyMark;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.founding.Identity;
import org.rqlite.store.peer.Announcement;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.Members;
import org.rqlite.store.raft.RaftNode;

/// Stops a node that runs on a copy of a member's data directory (S23).
///
/// It looks for a *twin*: another process with this node's id and incarnation. `design/membership.md` says which of the
/// two stops.
public final class CopyCheck {
    private static final System.Logger LOG = System.getLogger(CopyCheck.class.getName());
    private static final Duration STALL_MAX = Duration.ofSeconds(30);
    private static final Duration SEEKING = Duration.ofSeconds(1);
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private final Self self;
    private final PeerClient client;
    private final Halt halt;
    private final Optional<String> former; // where the data directory was, if it has come here with this start
    private final long startNanos = System.nanoTime();
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile Optional<String> reported = Optional.empty(); // where other members say that this node is
    private volatile boolean wasLed; // this process has known a leader
    private volatile boolean closed;
    private volatile boolean hasWarned;
    private long nextNanos = startNanos + SEEKING.toNanos(); // by the watch's thread alone

    /// A check that asks nobody yet.
    ///
    /// @param record as the node's log leaves it; the only member of a cluster can be copied freely
    public CopyCheck(Self self, Optional<ReplicatedRecord> record, PeerClient client, Halt halt) {
        this.self = self;
        this.client = client;
        this.halt = halt;
        this.former = record.filter(known -> known.members().size() > 1)
                .flatMap(known -> known.member(self.id()))
                .filter(this::isSelf)
                .map(Member::raftAddress)
                .filter(address -> !address.equals(self.member().raftAddress()))
                .filter(address -> !address.equals(StoreConfig.Addresses.NOWHERE));
    }

    /// Asks the node's former address, before the node takes part in its cluster. Waits for up to 30 seconds while
    /// connections are accepted there but not answered, as they are by a node that is paused.
    ///
    /// @param route the address to dial for an address
    /// @param waiting is told of that wait
    /// @throws DataFolderException if this node is a copy
    /// @throws IOException if the disk refuses
    public void beforeStart(UnaryOperator<String> route, Consumer<String> waiting) throws IOException {
        if (former.isEmpty()) return;
        var end = System.nanoTime() + STALL_MAX.toNanos();
        for (var round = 0; System.nanoTime() - end < 0; round++) {
            var begun = System.nanoTime();
            var connection = new FutureTask<>(() -> connect(route.apply(former.get())), true);
            Thread.ofVirtual().name("copy-check").start(connection);
            if (twinAt(former.get()).isPresent()) throw new DataFolderException(mark(former.get()));
            var timedOut = System.nanoTime() - begun >= MoveCheck.ANSWER_MAX.toNanos();
            if (!timedOut || connection.state() != Future.State.SUCCESS) return;
            var line =
                    "waiting for an answer from %s, the former address of this node, to learn whether it still runs there"
                            .formatted(former.get());
            if (round == 0) LOG.log(Level.INFO, line);
            waiting.accept(line);
        }
    }

    private static void connect(String address) {
        var target = HostPort.parse(address).orElseThrow();
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(target.host(), target.port()), (int) MoveCheck.ANSWER_MAX.toMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What this process tells its twin.
    Answer.UptimeIs uptime() {
        return new Answer.UptimeIs(startNanos, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }

    /// Takes what a member has answered to this node's HELLO.
    void heard(Heard heard) {
        if (wasLed || !(heard.answer() instanceof Answer.Known(var known))) return;
        known.stream()
                .filter(told -> self.identity().equals(new Identity(told.id(), told.incarnation())))
                .map(Announcement::raftAddress)
                .filter(address -> !address.equals(self.member().raftAddress()))
                .findFirst()
                .ifPresent(address -> reported = Optional.of(address));
    }

    /// Begins a round of questions if it is time for one. Called often, by one thread.
    void look(RaftNode raft) {
        if (!wasLed && raft.leaderId().isPresent()) wasLed = true;
        var now = System.nanoTime();
        if (now - nextNanos < 0 || (wasLed ? former.isEmpty() : !hasOthers(raft.members()))) return;
        if (!asking.compareAndSet(false, true)) return;
        nextNanos = now + (wasLed ? SETTLED : SEEKING).toNanos();
        Thread.ofVirtual().name("copy-check").start(() -> {
            try {
                (wasLed ? originalOfMember() : originalOfNewcomer()).ifPresent(this::stop);
            } finally {
                asking.set(false);
            }
        });
    }

    /// From now on nothing is written, and nobody is told.
    void close() {
        closed = true;
    }

    /// A process that no leader has accepted gives way to the one whose address it had or uses, and to one that has a
    /// leader.
    private Optional<String> originalOfNewcomer() {
        return Stream.concat(former.stream(), Stream.of(self.member().raftAddress()))
                .filter(address -> twinAt(address).isPresent())
                .findFirst()
                .or(() -> reported.filter(
                        address -> twinAt(address).filter(Twin::hasLeader).isPresent()))
                .filter(_ -> !wasLed);
    }

    /// A working member gives way only to a process that was running when this one started. One that is younger may be
    /// the old machine of a real move.
    private Optional<String> originalOfMember() {
        var twin = former.flatMap(this::twinAt);
        if (twin.filter(Twin::isOlder).isPresent()) return former;
        if (twin.isPresent() && !hasWarned) {
            hasWarned = true;
            LOG.log(
                    Level.WARNING,
                    () ->
                            "another process runs as node %s at %s, the former address of this node: stop the one that is a copy"
                                    .formatted(self.id(), former.orElseThrow()));
        }
        return Optional.empty();
    }

    /// @param isOlder whether it has run for longer than this process; false if it does not say
    private record Twin(boolean hasLeader, boolean isOlder) {}

    /// The address may lead to this very process.
    private Optional<Twin> twinAt(String address) {
        var meta = ask(address, new Question.Meta());
        if (meta.isEmpty()) return Optional.empty();
        var there = meta.get().from();
        var uptime = ask(address, new Question.Uptime())
                .flatMap(
                        heard -> heard.answer() instanceof Answer.UptimeIs told ? Optional.of(told) : Optional.empty());
        var isThisProcess = there.member().equals(self.member())
                && there.starts() == self.greeting().starts()
                && uptime.filter(told -> told.process() != startNanos).isEmpty();
        if (isThisProcess) return Optional.empty();
        return Optional.of(new Twin(
                meta.get().answer() instanceof Answer.Meta state
                        && state.leader().isPresent(),
                uptime.filter(told -> told.millis() > uptime().millis()).isPresent()));
    }

    /// Empty unless the answer comes with this node's identity.
    private Optional<Heard> ask(String address, Question question) {
        try {
            return Optional.of(client.ask(address, question, MoveCheck.ANSWER_MAX))
                    .filter(heard -> isSelf(heard.from().member())
                            && heard.from().cluster().equals(self.cluster()));
        } catch (PeerException _) {
            return Optional.empty();
        }
    }

    private static boolean hasOthers(Members members) {
        return members.voters().size() + members.learners().size() > 1;
    }

    private void stop(String original) {
        if (closed) return;
        try {
            halt.halt(Halt.Reason.OTHER_CLUSTER, mark(original), new DataFolderException("this node is a copy"));
        } catch (IOException e) {
            halt.halt(Halt.Reason.DISK, "cannot mark the data directory as a copy of the one at " + original, e);
        }
    }

    private String mark(String original) throws IOException {
        var mark = new CopyMark(self.dataFolder());
        mark.set(original);
        return mark.refusal().orElseThrow();
    }

    private boolean isSelf(Member member) {
        return self.identity().equals(new Identity(member.id(), member.incarnation()));
    }
}
