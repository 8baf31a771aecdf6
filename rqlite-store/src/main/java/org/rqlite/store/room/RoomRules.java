// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.room;

import java.util.Optional;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Request;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.propose.DraftLoop;

/// Refuses what a voter's disk has no room for, before it is in the log: all members apply what is there, and
/// would end together, at each restart again. Any thread.
public final class RoomRules implements DraftLoop.Room {
    private static final int COPIES = 2; // of what is written anew: among the temporary files, and in the WAL
    private static final int REQUEST_COPIES = 3; // of a large request: in the log, out of it, and in the WAL
    private static final int REQUEST_BYTES_SMALL = 1 << 20; // the reserve is for these
    private static final long REQUESTS_BYTES = 256 << 20; // that the largest request takes, with its copies
    private static final long MARGIN_BYTES = 4 << 20; // for the log meanwhile

    private final RoomWatch watch;
    private final SqliteEngine engine;

    public RoomRules(RoomWatch watch, SqliteEngine engine) {
        this.watch = watch;
        this.engine = engine;
    }

    /// The room from which on nothing need be refused.
    ///
    /// @param databaseBytes with the WAL
    static long ample(long databaseBytes) {
        return Math.max(COPIES * databaseBytes, REQUESTS_BYTES) + MARGIN_BYTES;
    }

    /// Whether [#check] has to look closer at a request, which may take it a while.
    public boolean concerns(Request request) {
        if (!watch.isScarce()) return false;
        return engine.statements(request.statements())
                .anyMatch(statement ->
                        statement.verb().grows() || statement.rebuild().isPresent());
    }

    /// Lets a write pass, or refuses it as a whole.
    ///
    /// @throws OverloadedException if the database may not grow now
    /// @throws RequestTooLargeException if a statement needs more room than a voter has
    public void check(Request request) {
        if (!concerns(request)) return;
        if (engine.statements(request.statements())
                .anyMatch(statement -> statement.verb().grows())) requireGrowth();
        engine.statements(request.statements())
                .forEach(statement -> statement.rebuild().ifPresent(rebuild -> {
                    var least = least();
                    if (least.isEmpty()) return;
                    var needed = COPIES * engine.size(rebuild, least.get().freeBytes()) + MARGIN_BYTES;
                    if (least.get().freeBytes() < needed) {
                        throw tooLarge(statement.verb().name(), needed, least.get());
                    }
                }));
    }

    /// Lets a request of this size pass, or refuses it.
    ///
    /// @param bytes in the log
    /// @throws RequestTooLargeException if a voter has no room for it
    public void checkSize(int bytes) {
        if (bytes < REQUEST_BYTES_SMALL || !watch.isScarce()) return;
        var needed = (long) REQUEST_COPIES * bytes + MARGIN_BYTES;
        least().filter(room -> room.freeBytes() < needed).ifPresent(room -> {
            throw tooLarge("the request", needed, room);
        });
    }

    /// Lets a database file be loaded, or refuses it.
    ///
    /// @param bytes its size
    /// @throws OverloadedException if the database may not grow now
    /// @throws RequestTooLargeException if a voter has no room for it, in the log and out of it
    public void checkLoad(long bytes) {
        requireGrowth();
        for (var room : watch.voters()) {
            var needed = COPIES * bytes + room.reserveBytes();
            if (room.freeBytes() < needed) throw tooLarge("the load", needed, room);
        }
    }

    /// A request that adds nothing may use the reserve, which is kept for it. One that adds something has half of the
    /// reserve at least, because [#check] refuses it once the reserve is touched.
    @Override
    public long allowedBytes(LoggedRequest request) {
        return allowedBytes(engine.statements(request.statements())
                .anyMatch(statement -> statement.verb().grows()));
    }

    /// The same for a transaction, of which nobody knows yet whether it makes the database grow.
    public long allowedBytes() {
        return allowedBytes(true);
    }

    private long allowedBytes(boolean grows) {
        var allowed = Long.MAX_VALUE;
        for (var room : watch.votersOrHere()) {
            var free = room.freeBytes();
            var beyondReserve = Math.max(free - room.reserveBytes(), Math.min(free, room.reserveBytes()) / 2);
            allowed = Math.min(allowed, Math.min(free - MARGIN_BYTES, grows ? beyondReserve : free));
        }
        return Math.max(allowed, REQUEST_BYTES_SMALL);
    }

    @Override
    public String exceeded(long allowedBytes) {
        return ("stopped: the request needs more than the %d MB of disk space that a write may take now, and node %s has"
                        + " the least; check it for a recursion without an end or a join without a condition, split it,"
                        + " or free disk space")
                .formatted(allowedBytes >> 20, least().orElseGet(watch::here).node());
    }

    private void requireGrowth() {
        watch.low().ifPresent(room -> {
            throw new OverloadedException(("the disk of node %s is nearly full, %d bytes are free and %d are kept in"
                            + " reserve: the database cannot grow until space is freed; deleting data and"
                            + " VACUUM are still allowed")
                    .formatted(room.node(), room.freeBytes(), room.reserveBytes()));
        });
    }

    private static RequestTooLargeException tooLarge(String what, long needed, DiskRoom room) {
        return new RequestTooLargeException(
                "%s may temporarily need %d bytes of disk space on each node, but node %s has %d"
                        .formatted(what, needed, room.node(), room.freeBytes()));
    }

    private Optional<DiskRoom> least() {
        return watch.voters().stream().min((one, other) -> Long.compare(one.freeBytes(), other.freeBytes()));
    }
}
