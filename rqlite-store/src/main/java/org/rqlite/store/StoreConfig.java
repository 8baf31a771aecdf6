// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What a store is opened with.
///
/// @param dataFolder holds everything that the node keeps; made if it is missing
/// @param identity who the node is
/// @param addresses where it listens and where others find it
/// @param foreignKeys the flag `-fk`: SQLite's foreign key checks; in force once all voters have it (S4)
/// @param forming how it gets into a cluster
/// @param ending what it does for the cluster before it closes
/// @param raft times of the consensus layer
/// @param snapshots when the log is folded into the database file
/// @param sqlite limits of the database engine
/// @param verifyInterval between two comparisons of all members' databases while this node leads; zero for none
/// @param slowThreshold a request that takes longer is logged; zero for none
/// @param transactions how long their clients may be silent
/// @param capture which changes are captured and kept
/// @param upkeep what the cluster does by itself
/// @param transport how it talks to other nodes
/// @param host the process in which the node runs
public record StoreConfig(
        Path dataFolder,
        Identity identity,
        Addresses addresses,
        boolean foreignKeys,
        Forming forming,
        Ending ending,
        Raft raft,
        Snapshots snapshots,
        Sqlite sqlite,
        Duration verifyInterval,
        Duration slowThreshold,
        Transactions transactions,
        Capture capture,
        Upkeep upkeep,
        Transport transport,
        Host host) {
    private static final Duration VERIFY_INTERVAL = Duration.ofDays(1);
    private static final Duration SLOW_THRESHOLD = Duration.ofSeconds(1);

    /// Checks the bounds.
    public StoreConfig {
        if (verifyInterval.isNegative())
            throw new IllegalArgumentException("verify-interval must not be negative: " + verifyInterval);
        if (slowThreshold.isNegative())
            throw new IllegalArgumentException("db-slow-threshold must not be negative: " + slowThreshold);
    }

    /// A node with all settings at their defaults.
    ///
    /// @param dataFolder holds everything that the node keeps
    /// @param addresses where it listens and where others find it
    /// @return foreign keys off; the node's id is the one on disk, or its advertised address
    public static StoreConfig of(Path dataFolder, Addresses addresses) {
        return new StoreConfig(
                dataFolder,
                Identity.DEFAULT,
                addresses,
                false,
                Forming.DEFAULT,
                Ending.DEFAULT,
                Raft.DEFAULT,
                Snapshots.DEFAULT,
                Sqlite.DEFAULT,
                VERIFY_INTERVAL,
                SLOW_THRESHOLD,
                Transactions.DEFAULT,
                Capture.DEFAULT,
                Upkeep.DEFAULT,
                Transport.DEFAULT,
                Host.ownProcess());
    }

    /// The same store with another way into a cluster.
    ///
    /// @param other in place of [#forming()]
    /// @return a changed copy
    public StoreConfig with(Forming other) {
        return new StoreConfig(
                dataFolder,
                identity,
                addresses,
                foreignKeys,
                other,
                ending,
                raft,
                snapshots,
                sqlite,
                verifyInterval,
                slowThreshold,
                transactions,
                capture,
                upkeep,
                transport,
                host);
    }

    /// The same store in another kind of process.
    ///
    /// @param other in place of [#host()]
    /// @return a changed copy
    public StoreConfig with(Host other) {
        return new StoreConfig(
                dataFolder,
                identity,
                addresses,
                foreignKeys,
                forming,
                ending,
                raft,
                snapshots,
                sqlite,
                verifyInterval,
                slowThreshold,
                transactions,
                capture,
                upkeep,
                transport,
                other);
    }

    /// The process in which the node runs.
    ///
    /// @param memoryBytes the part of the Java heap from which the node derives its limits; at least
    ///     [#MEMORY_BYTES_MIN] if the process is shared
    /// @param shared whether the process belongs to an application. SQLite has one folder for the temporary
    ///     files of a process, and the node then leaves it as it is.
    public record Host(long memoryBytes, boolean shared) {
        /// The least memory of an embedded node, 64 MB.
        public static final long MEMORY_BYTES_MIN = 64L << 20;

        /// Checks the bounds.
        public Host {
            // a heap of 64 MB reports a little less, so a process of its own is taken as it is
            if (memoryBytes < (shared ? MEMORY_BYTES_MIN : 1))
                throw new IllegalArgumentException("memory must be at least 64 MB: " + memoryBytes + " bytes");
        }

        /// A process that runs nothing but the node.
        ///
        /// @return with the whole heap
        public static Host ownProcess() {
            return new Host(Runtime.getRuntime().maxMemory(), false);
        }
    }

    /// Who the node is.
    ///
    /// @param nodeId unique in the cluster, never changed; empty for the one on disk or else the advertised
    ///     address
    /// @param version of the program, as `/nodes` shows it
    public record Identity(Optional<String> nodeId, String version) {
        /// No id given, version unknown.
        public static final Identity DEFAULT = new Identity(Optional.empty(), "unknown");

        /// Checks the id.
        public Identity {
            nodeId.ifPresent(id -> {
                if (id.isBlank() || id.length() > 255) {
                    throw new IllegalArgumentException("node id must have 1 to 255 characters: '" + id + "'");
                }
                if (id.chars().anyMatch(Character::isISOControl)) {
                    throw new IllegalArgumentException("node id must not hold control characters");
                }
            });
        }
    }

    /// Where the node listens for other nodes, and where others find it.
    ///
    /// @param bindHost host name or address to listen on
    /// @param bindPort 1..65535; 0 for a node that is [#alone]
    /// @param raftAddress advertised, `host:port`
    /// @param apiUrl advertised base URL of the HTTP API, `http://host:port`; empty if the node has none
    public record Addresses(String bindHost, int bindPort, String raftAddress, String apiUrl) {
        /// What a node that is alone advertises: `localhost:0`, where nothing can listen.
        public static final String NOWHERE = "localhost:0";

        /// Checks the port.
        public Addresses {
            if (raftAddress.equals(NOWHERE) ? bindPort != 0 : bindPort < 1 || bindPort > 65_535)
                throw new IllegalArgumentException("no port: " + bindPort);
        }

        /// A node that has no node-to-node port, so that no other node can reach or join it. It advertises
        /// [#NOWHERE]. Its data directory can be opened with an address later. A directory whose cluster has
        /// other members cannot be opened alone.
        ///
        /// @param apiUrl as above
        /// @return the addresses
        public static Addresses alone(String apiUrl) {
            return new Addresses("", 0, NOWHERE, apiUrl);
        }

        /// The id of a new node that is given none.
        ///
        /// @return its advertised address; `local` if it is alone
        public String defaultId() {
            return isAlone() ? "local" : raftAddress;
        }

        /// Whether the node has no node-to-node port.
        ///
        /// @return true for the result of [#alone]
        public boolean isAlone() {
            return bindPort == 0;
        }
    }

    /// How the node gets into a cluster.
    ///
    /// @param voter whether it votes once it is a member; false for a learner (the flag `-raft-non-voter`)
    /// @param expect nodes that found a cluster together, this one included (`-bootstrap-expect`); 0 for none
    /// @param named node-to-node addresses that the command line names, `host:port`: asked for their database
    ///     should this node's be lost (S11)
    /// @param restores whether the node serves nothing until its restore has ended
    public record Forming(boolean voter, int expect, List<String> named, boolean restores) {
        /// A voter that does not wait for others to found with.
        public static final Forming DEFAULT = new Forming(true, 0, List.of());

        /// Checks the bounds.
        public Forming {
            named = List.copyOf(named);
            if (expect < 0 || expect > 1000) {
                throw new IllegalArgumentException("bootstrap-expect must be 0 to 1000: " + expect);
            }
            if (expect > 0 && !voter) {
                throw new IllegalArgumentException("bootstrapping only applicable to voting nodes");
            }
        }

        /// Without a restore.
        ///
        /// @param voter as above
        /// @param expect likewise
        /// @param named likewise
        public Forming(boolean voter, int expect, List<String> named) {
            this(voter, expect, named, false);
        }
    }

    /// What `Store.stepDownBeforeStop()` and `Store.leaveBeforeStop()` do.
    ///
    /// @param stepDown a leader hands leadership over (`-raft-shutdown-stepdown`)
    /// @param leave it has itself removed from the cluster (`-raft-cluster-remove-shutdown`)
    public record Ending(boolean stepDown, boolean leave) {
        /// Hands over and stays a member, as rqlite.
        public static final Ending DEFAULT = new Ending(true, false);
    }

    /// Times of the consensus layer.
    ///
    /// @param heartbeatTimeout a follower that hears nothing for so long may stand for election
    /// @param electionTimeout the most that chance adds to it, so that not all stand at once
    /// @param applyTimeout longest time for one entry of the log to be committed and applied; then its fate is
    ///     unknown
    /// @param commitTimeout how long a follower may not know of a commit, where no further entry tells it
    public record Raft(
            Duration heartbeatTimeout, Duration electionTimeout, Duration applyTimeout, Duration commitTimeout) {
        /// One second, one second, ten seconds, 50 ms.
        public static final Raft DEFAULT =
                new Raft(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMillis(50));

        /// Checks the bounds.
        public Raft {
            positive("raft-heartbeat-timeout", heartbeatTimeout);
            positive("raft-election-timeout", electionTimeout);
            positive("raft-apply-timeout", applyTimeout);
            positive("raft-commit-timeout", commitTimeout);
        }
    }

    /// When the log is folded into the database file.
    ///
    /// @param interval how often the other two bounds are looked at
    /// @param entries log entries since the last snapshot, at least 1
    /// @param walBytes size of SQLite's WAL, at least 1
    public record Snapshots(Duration interval, long entries, long walBytes) {
        /// As rqlite: each 10 seconds, 8192 entries, 4 MB.
        public static final Snapshots DEFAULT = new Snapshots(Duration.ofSeconds(10), 8192, 4L << 20);

        /// Checks the bounds.
        public Snapshots {
            positive("raft-snap-int", interval);
            if (entries < 1) throw new IllegalArgumentException("raft-snap must be at least 1: " + entries);
            if (walBytes < 1) throw new IllegalArgumentException("raft-snap-wal-size must be at least 1: " + walBytes);
        }
    }

    /// Limits of the database engine.
    ///
    /// @param readers read-only connections, 1 or more
    /// @param lengthMax largest text, BLOB or row in bytes, at least 1024; one call of a function on it cannot
    ///     be interrupted
    /// @param mmap whether readers map the database file into memory
    /// @param writeBudget the default limit on the work of a write; it is converted into steps of SQLite (S6)
    /// @param diskReserve bytes of the disk that the database may not grow into; 0 for none
    /// @param extensions of SQLite
    public record Sqlite(
            int readers, int lengthMax, boolean mmap, Duration writeBudget, long diskReserve, Extensions extensions) {
        /// The usual reserve, 64 MB.
        public static final long DISK_RESERVE = 64L << 20;

        /// Two readers a processor, at least 4; 128 MB; mapped; ten minutes.
        public static final Sqlite DEFAULT = new Sqlite(
                Math.max(4, 2 * Runtime.getRuntime().availableProcessors()),
                128 << 20,
                true,
                Duration.ofMinutes(10),
                DISK_RESERVE);

        /// Checks the bounds.
        public Sqlite {
            if (readers < 1) throw new IllegalArgumentException("readers must be at least 1: " + readers);
            if (lengthMax < 1024)
                throw new IllegalArgumentException("length limit must be at least 1024: " + lengthMax);
            positive("db-write-budget", writeBudget);
            if (diskReserve < 0)
                throw new IllegalArgumentException("disk-reserve must not be negative: " + diskReserve);
        }

        /// Limits for a node without extensions.
        ///
        /// @param readers as above
        /// @param lengthMax likewise
        /// @param mmap likewise
        /// @param writeBudget likewise
        /// @param diskReserve likewise
        public Sqlite(int readers, int lengthMax, boolean mmap, Duration writeBudget, long diskReserve) {
            this(readers, lengthMax, mmap, writeBudget, diskReserve, Extensions.NONE);
        }

        /// The same limits with other extensions.
        ///
        /// @param others in place of [#extensions()]
        /// @return a changed copy
        public Sqlite with(Extensions others) {
            return new Sqlite(readers, lengthMax, mmap, writeBudget, diskReserve, others);
        }
    }

    /// The SQLite extensions of a node; they are in force once all members agree (E1).
    ///
    /// @param paths of libraries, or of directories and archives that hold them
    /// @param retired names of those that the cluster shall not use any more
    /// @param allowed functions and modules that writes may use although they are not known to be deterministic
    public record Extensions(List<Path> paths, List<String> retired, List<String> allowed) {
        /// No extension.
        public static final Extensions NONE = new Extensions(List.of(), List.of(), List.of());

        /// Copies the lists.
        public Extensions {
            paths = List.copyOf(paths);
            retired = List.copyOf(retired);
            allowed = List.copyOf(allowed);
        }
    }

    /// How long the client of a transaction may be silent (T3, T5).
    ///
    /// @param silence after which it loses the reservation, if anybody waits
    /// @param hold the same for the sum of its silences
    /// @param idle after which its transaction ends
    public record Transactions(Duration silence, Duration hold, Duration idle) {
        /// One second, ten seconds and a minute.
        public static final Transactions DEFAULT =
                new Transactions(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMinutes(1));

        /// Checks the bounds.
        public Transactions {
            positive("tx-silence", silence);
            positive("tx-hold", hold);
            positive("tx-idle", idle);
        }
    }

    /// Which changes are captured and kept.
    ///
    /// @param wish what this node asks of the cluster
    /// @param bytesMax the size of this node's change files, at least 1 MB
    public record Capture(CaptureWish wish, long bytesMax) {
        /// No wish, and 1 GB for those of other members.
        public static final Capture DEFAULT = new Capture(CaptureWish.NONE, 1L << 30);

        /// Checks the bound.
        public Capture {
            if (bytesMax < 1 << 20)
                throw new IllegalArgumentException("changes-max-size must be at least 1048576: " + bytesMax);
        }
    }

    /// What the cluster does by itself while this node leads. A duration of zero means never.
    ///
    /// @param vacuumInterval between two runs of `VACUUM`
    /// @param optimizeInterval between two runs of `PRAGMA optimize`
    /// @param voterSilence after which a voter is reaped
    /// @param learnerSilence after which a learner is reaped
    /// @param stopsWhenRemoved whether this node's owner stops it once it is removed, so that it does not join
    ///     again after it was reaped
    public record Upkeep(
            Duration vacuumInterval,
            Duration optimizeInterval,
            Duration voterSilence,
            Duration learnerSilence,
            boolean stopsWhenRemoved) {
        /// `PRAGMA optimize` once a day, and nothing else.
        public static final Upkeep DEFAULT =
                new Upkeep(Duration.ZERO, Duration.ofDays(1), Duration.ZERO, Duration.ZERO, false);
    }

    /// How the node talks to other nodes.
    ///
    /// @param compressesSnapshots whether it compresses the snapshots that it sends
    /// @param source the local address from which it joins and asks other nodes; empty for the system's choice
    public record Transport(boolean compressesSnapshots, Optional<InetAddress> source) {
        /// No compression, and any local address.
        public static final Transport DEFAULT = new Transport(false, Optional.empty());
    }

    private static void positive(String name, Duration value) {
        if (!value.isPositive()) throw new IllegalArgumentException(name + " must be positive: " + value);
    }
}
