// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.Damage;
import org.rqlite.store.damage.DamagedFolderException;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.LogFolder;
import org.rqlite.store.disk.Recovered;
import org.rqlite.store.membership.Self;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerLimits;
import org.rqlite.store.snapshot.SnapshotPull;

/// Gets the database of another member in place of one that is lost, before the consensus layer starts: on such a
/// folder that would acknowledge and vote, and wait for ever for the entries that are purged (S11). Log and vote are
/// left alone.
final class LostDatabase {
    private static final System.Logger LOG = System.getLogger(LostDatabase.class.getName());
    private static final Duration PATIENCE = Duration.ofMinutes(1); // for others that start meanwhile
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Self self;
    private final DatabaseFolder folder;
    private final LogFolder log;

    LostDatabase(Self self, DatabaseFolder folder, LogFolder log) {
        this.self = self;
        this.folder = folder;
        this.log = log;
    }

    /// Decides on another member's main file; the next [DatabaseFolder#recover] puts it in place. Blocks, a minute at
    /// most if nobody has one.
    ///
    /// @param lost what the start found
    /// @param config names others
    /// @param around knows how to dial an address, and is told of the wait
    /// @throws DamagedFolderException if there is nobody to ask, or nothing says which entries it must hold
    /// @throws StoreException if nobody gave it
    void replace(Recovered.Lost lost, StoreConfig config, Store.Surroundings around) throws IOException {
        var damage = new Damage(lost.message(), KnownCluster.of(config));
        var addresses = Stream.of(
                        lost.source().stream(), damage.cluster().others().stream(), config.forming().named().stream())
                .flatMap(some -> some)
                .filter(address ->
                        !address.isEmpty() && !address.equals(self.member().raftAddress()))
                .distinct()
                .toList();
        var first = firstIndex(lost);
        if (addresses.isEmpty() || first.isEmpty()) throw new DamagedFolderException(damage);
        LOG.log(
                Level.WARNING,
                () -> "the database of this node is lost and will be fetched from another member addresses="
                        + String.join(",", addresses) + ": " + lost.message());
        around.opening().accept(lost.message() + ": fetching a copy from another member");
        var failures = new TreeMap<String, String>();
        try (var client = PeerClient.open(self::greeting, PeerLimits.DEFAULT, around.route(), around.security())
                .with(config.transport())) {
            var pull = new SnapshotPull(client, _ -> Optional.empty(), self::cluster, folder);
            var end = System.nanoTime() + PATIENCE.toNanos();
            do {
                for (var address : addresses) {
                    var failure = fetch(pull, address, first.getAsLong());
                    if (failure.isEmpty()) return;
                    failures.put(address, failure.get());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
                if (Thread.interrupted()) throw new StoreException("stopped while fetching a lost database");
            } while (System.nanoTime() - end < 0);
        }
        throw new StoreException("%s; no other member sent its database within %d s (%s): %s"
                .formatted(lost.message(), PATIENCE.toSeconds(), failures, damage.cure()));
    }

    /// @return why not; empty if it is decided
    private Optional<String> fetch(SnapshotPull pull, String address, long firstIndex) {
        try {
            var pulled = pull.pull(address, firstIndex);
            folder.installLost(pulled.at(), pulled.record(), pulled.sum());
            LOG.log(
                    Level.INFO,
                    () -> "fetched a lost database address=" + address + " at="
                            + pulled.at().index());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// The first entry that need not be in what is fetched: all before it have been acknowledged by this node and
    /// are nowhere else here.
    ///
    /// @return empty if nothing says so
    private OptionalLong firstIndex(Recovered.Lost lost) throws IOException {
        var first = log.firstIndex();
        if (first.isPresent() || lost.last().isEmpty()) return first;
        return OptionalLong.of(lost.last().get().termIndex().index() + 1);
    }
}
