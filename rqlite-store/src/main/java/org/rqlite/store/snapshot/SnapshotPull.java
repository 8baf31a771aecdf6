// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.snapshot;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.change.CaptureState;
import org.rqlite.store.change.ChangeFolder;
import org.rqlite.store.change.ChangeTransfer;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.Pulled;

/// Pulls the leader's main file and decides that it becomes the database (A6, S10).
public final class SnapshotPull {
    private static final Duration STALL = Duration.ofSeconds(30);

    private final PeerClient client;
    private final Function<String, Optional<String>> addressOf;
    private final Supplier<Optional<UUID>> cluster;
    private final DatabaseFolder folder;

    /// @param addressOf a node by its id
    /// @param cluster of this node
    public SnapshotPull(
            PeerClient client,
            Function<String, Optional<String>> addressOf,
            Supplier<Optional<UUID>> cluster,
            DatabaseFolder folder) {
        this.client = client;
        this.addressOf = addressOf;
        this.cluster = cluster;
        this.folder = folder;
    }

    /// Fetches snapshots together with the changes that they skip (C3).
    public SnapshotFetcher with(ChangeTransfer changes) {
        return (leaderId, firstIndex) -> fetch(leaderId, firstIndex, changes);
    }

    private TermIndex fetch(String leaderId, long firstIndex, ChangeTransfer changes) throws IOException {
        var address = addressOf
                .apply(leaderId)
                .orElseThrow(() -> new IOException("no address is known for node " + leaderId));
        folder.forgetReceived();
        var pulled = pull(address, firstIndex);
        var needed = CaptureState.of(
                        RecordCodec.decode(pulled.record().toArray()).sections())
                .neededAfter();
        changes.fetch(address, new ChangeFolder.Range(needed, pulled.at().index() + 1));
        folder.install(pulled.at(), pulled.record(), pulled.sum());
        return pulled.at();
    }

    /// Receives the main file of the node at an address; decides nothing.
    ///
    /// @param firstIndex of the log that follows: a file that ends before it is refused
    public Pulled pull(String address, long firstIndex) throws IOException {
        var pulled = client.pull(address, folder.incomingFile(), STALL);
        if (pulled.at().index() + 1 < firstIndex) {
            throw new IOException("the snapshot of %s ends at %d, the log starts at %d"
                    .formatted(address, pulled.at().index(), firstIndex));
        }
        check(pulled.record().toArray());
        return pulled;
    }

    /// The record that came along must be of this cluster (I6), and readable here.
    private void check(byte[] bytes) throws IOException {
        try {
            var record = RecordCodec.decode(bytes);
            if (!cluster.get().equals(Optional.of(record.clusterId()))) {
                throw new IOException("the snapshot is of another cluster: " + record.clusterId());
            }
        } catch (EntryFormatException e) {
            throw new IOException("the snapshot's record is damaged", e);
        }
    }
}
