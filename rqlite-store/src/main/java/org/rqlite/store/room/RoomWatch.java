// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.room;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.disk.FreeSpace;
import org.rqlite.store.membership.AddressBook;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;

/// Knows how much room the disks of the voters have, while this node leads.
///
/// A voter that does not answer, or is of a build that knows no such question, is left out: nothing is refused on
/// its account. Learners are not asked: one that lacks room holds nobody up.
public final class RoomWatch {
    private static final System.Logger LOG = System.getLogger(RoomWatch.class.getName());
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration PACE_WHEN_SOON_LOW = Duration.ofMillis(200);
    private static final Duration ANSWER_COUNTS = Duration.ofSeconds(5);
    private static final int SOON = 4; // times the reserve

    private final String self;
    private final long reserveBytes;
    private final Path folder;
    private final SqliteEngine engine;
    private final RaftNode raft;
    private final AddressBook book;
    private final PeerClient client;
    private final Map<String, Heard> answers = new ConcurrentHashMap<>(); // by node; at most one for each voter
    private long askAgain = System.nanoTime(); // the watch's thread alone
    private volatile Seen seen = Seen.NOTHING; // all at once: whoever is told that a disk is low is also refused

    private record Heard(DiskRoom room, long nanos) {}

    private record Seen(List<DiskRoom> voters, Optional<DiskRoom> low, boolean scarce) {
        static final Seen NOTHING = new Seen(List.of(), Optional.empty(), false);
    }

    /// @param self this node's id
    /// @param folder where the data is
    /// @param reserveBytes what stays free there
    public RoomWatch(
            String self,
            Path folder,
            long reserveBytes,
            SqliteEngine engine,
            RaftNode raft,
            AddressBook book,
            PeerClient client) {
        this.self = self;
        this.reserveBytes = reserveBytes;
        this.folder = folder;
        this.engine = engine;
        this.raft = raft;
        this.book = book;
        this.client = client;
    }

    /// This node's own disk, as it is now. Any thread.
    public DiskRoom here() {
        return new DiskRoom(self, FreeSpace.of(folder), reserveBytes);
    }

    /// The same as other nodes are told. Any thread.
    public Answer.RoomIs answer() {
        return new Answer.RoomIs(FreeSpace.of(folder), reserveBytes);
    }

    /// The disks of the voters that told of theirs; none unless this node leads. Any thread.
    List<DiskRoom> voters() {
        return seen.voters;
    }

    /// How many voters have answered lately, this node included; 0 unless it leads. Any thread.
    public int reachableVoters() {
        return seen.voters.size();
    }

    /// As [#voters], but this node's own disk until the first look of a new leader. Any thread.
    List<DiskRoom> votersOrHere() {
        var voters = seen.voters;
        return voters.isEmpty() ? List.of(here()) : voters;
    }

    /// The voter for whose sake the database may not grow. Any thread.
    public Optional<DiskRoom> low() {
        return seen.low;
    }

    /// Whether a voter has less room than a statement may need, or its reserve is touched: else a write need not be
    /// looked at. Any thread.
    boolean isScarce() {
        return seen.scarce;
    }

    /// Called ten times a second by one thread; does not block.
    public void look() {
        if (!raft.isLeader()) {
            seen = Seen.NOTHING;
            answers.clear();
            return;
        }
        var now = System.nanoTime();
        var ids = raft.members().voters();
        var known = new ArrayList<DiskRoom>(ids.size());
        for (var id : ids) {
            if (id.equals(self)) known.add(here());
            else known(id, now).ifPresent(known::add);
        }
        var before = seen.low;
        var low = low(known, before);
        var ample = RoomRules.ample(databaseBytes());
        var scarce = low.isPresent() || known.stream().anyMatch(room -> room.freeBytes() < ample);
        seen = new Seen(List.copyOf(known), low, scarce);
        tell(before, low);
        if (now - askAgain < 0) return;
        var soonLow = known.stream().anyMatch(room -> room.freeBytes() / SOON < room.reserveBytes());
        askAgain = now + (soonLow ? PACE_WHEN_SOON_LOW : PACE).toNanos();
        for (var id : ids) if (!id.equals(self)) ask(id);
    }

    private Optional<DiskRoom> known(String id, long now) {
        return Optional.ofNullable(answers.get(id))
                .filter(heard -> now - heard.nanos() < ANSWER_COUNTS.toNanos())
                .map(Heard::room);
    }

    private long databaseBytes() {
        try {
            return Files.size(engine.databaseFile()) + engine.walBytes();
        } catch (IOException | UncheckedIOException _) { // another file is taking its place
            return 0;
        }
    }

    private static Optional<DiskRoom> low(List<DiskRoom> known, Optional<DiskRoom> before) {
        return known.stream()
                .filter(room -> room.isLow(
                        before.filter(old -> old.node().equals(room.node())).isPresent()))
                .findFirst();
    }

    private static void tell(Optional<DiskRoom> before, Optional<DiskRoom> low) {
        if (before.isEmpty() && low.isPresent()) {
            var room = low.get();
            LOG.log(
                    Level.WARNING,
                    "a disk is nearly full, the database cannot grow node=%s free=%d reserve=%d"
                            .formatted(room.node(), room.freeBytes(), room.reserveBytes()));
        } else if (before.isPresent() && low.isEmpty()) {
            LOG.log(Level.INFO, "the disks have enough free space again, the database can grow");
        }
    }

    private void ask(String id) {
        book.addressOf(id).ifPresent(address -> {
            var _ = client.asking(address, new Question.Room(), PACE).thenAccept(heard -> {
                if (heard.isFrom(id) && heard.answer() instanceof Answer.RoomIs(var free, var reserve)) {
                    answers.put(id, new Heard(new DiskRoom(id, free, reserve), System.nanoTime()));
                }
            });
        });
    }
}
