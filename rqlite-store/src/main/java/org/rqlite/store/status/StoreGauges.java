// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.status;

import java.io.IOException;
import java.nio.file.Files;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.room.RoomWatch;

/// Shows how the log and the database stand. Indexes are counted from 1, as in `/status`.
///
/// @param raft the consensus layer
/// @param engine the database
/// @param rooms what the disks have left
/// @param closed whether there is nothing to be asked any more: all is shown as 0
public record StoreGauges(
        Metrics metrics, RaftNode raft, SqliteEngine engine, RoomWatch rooms, BooleanSupplier closed) {
    public void register() {
        show("rqlite_raft_leader", "1 if this node leads, else 0.", () -> raft.isLeader() ? 1 : 0);
        show("rqlite_raft_term", "Current term.", raft::term);
        show("rqlite_raft_commit_index", "Last entry known to be committed.", () -> raft.commitIndex() + 1);
        show("rqlite_raft_applied_index", "Last entry in the database.", this::applied);
        show("rqlite_raft_applying_index", "Entry that is being applied, or 0.", this::applyingIndex);
        show("rqlite_raft_applying_seconds", "Time spent so far on that entry.", this::applyingSeconds);
        show("rqlite_raft_snapshot_index", "Last entry in the main database file.", this::snapshot);
        show(
                "rqlite_raft_voters",
                "Nodes that vote.",
                () -> raft.members().voters().size());
        show(
                "rqlite_raft_reachable_voters",
                "Voters that answered this leader in the last 5 seconds, itself included; 0 on other nodes.",
                rooms::reachableVoters);
        show(
                "rqlite_raft_has_leader",
                "1 if this node knows a leader, else 0.",
                () -> raft.leaderId().isPresent() ? 1 : 0);
        show(
                "rqlite_raft_waiting_requests",
                "Requests in line for the log.",
                () -> raft.view().waiting());
        metrics.level(Metric.of("rqlite_db_wal_bytes", "Size of the WAL."), engine::walBytes);
        metrics.level(Metric.of("rqlite_db_main_bytes", "Size of the main database file."), this::mainBytes);
        show(
                "rqlite_disk_free_bytes",
                "Free space on the disk of the data directory.",
                () -> rooms.here().freeBytes());
        show(
                "rqlite_disk_reserve_bytes",
                "Room there that the database may not grow into.",
                () -> rooms.here().reserveBytes());
        show(
                "rqlite_disk_low",
                "1 if this node leads and a voter's disk keeps the database from growing.",
                () -> rooms.low().isPresent() ? 1 : 0);
    }

    private void show(String name, String help, DoubleSupplier level) {
        metrics.level(Metric.of(name, help), () -> closed.getAsBoolean() ? 0 : level.getAsDouble());
    }

    private double applied() {
        return raft.applied().at().index() + 1;
    }

    private double applyingIndex() {
        return raft.applying().map(stay -> stay.position().at().index()).orElse(0L);
    }

    private double applyingSeconds() {
        return raft.applying().map(stay -> stay.time().toMillis() / 1000.0).orElse(0.0);
    }

    private double snapshot() {
        return raft.view().snapshot().index() + 1;
    }

    private double mainBytes() {
        try {
            return Files.size(engine.databaseFile());
        } catch (IOException _) { // another file is taking its place
            return 0;
        }
    }
}
