// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import static org.rqlite.server.flags.FlagType.BOOL;
import static org.rqlite.server.flags.FlagType.DURATION;
import static org.rqlite.server.flags.FlagType.INT;
import static org.rqlite.server.flags.FlagType.STRING;
import static org.rqlite.server.flags.FlagType.UINT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// All flags of rqlite v10 and those of v7 that v10 dropped, and what this program does with each (A20).
///
/// The table is the single source for the parser, the usage text, and `docs/reference/flags.md`.
final class FlagTable {
    private static final String RECORDING = ", written as a JDK Flight Recorder file when the node exits";

    private static final FlagGroup GENERAL = new FlagGroup(
            "General",
            List.of(
                    Flag.built("version", BOOL, "false", "Print the version and exit"),
                    Flag.built(
                            "node-id",
                            STRING,
                            "",
                            "Unique ID of this node in the cluster, which must never change; defaults to the advertised Raft address")));

    private static final FlagGroup RAFT = new FlagGroup(
            "Raft",
            List.of(
                    Flag.built(
                            "raft-log-level",
                            STRING,
                            "WARN",
                            "Minimum level of Raft log messages: ERROR, WARN, INFO or DEBUG; INFO and DEBUG also log the routine work of the store"),
                    Flag.built(
                            "raft-snap",
                            UINT,
                            "8192",
                            "Number of log entries since the last snapshot that triggers a new snapshot"),
                    Flag.built(
                            "raft-snap-wal-size",
                            UINT,
                            "4194304",
                            "Size in bytes of SQLite's write-ahead log that triggers a snapshot; 0 disables this trigger"),
                    Flag.built(
                            "raft-snap-int",
                            DURATION,
                            "10s",
                            "Interval between checks of whether a snapshot is needed"),
                    Flag.nothing(
                            "raft-leader-lease-timeout",
                            DURATION,
                            "0s",
                            "Time after which a leader that cannot reach a majority steps down",
                            "a leader without a majority steps down after -raft-heartbeat-timeout and -raft-election-timeout, and no read relies on a lease"),
                    Flag.built(
                            "raft-heartbeat-timeout",
                            DURATION,
                            "1s",
                            "Time without contact from the leader after which a follower starts an election"),
                    Flag.built(
                            "raft-election-timeout",
                            DURATION,
                            "1s",
                            "Maximum random delay added to -raft-heartbeat-timeout, and to the time after which a candidate retries an election"),
                    Flag.built(
                            "raft-commit-timeout",
                            DURATION,
                            "50ms",
                            "Idle time after which the leader sends its commit index to the followers"),
                    Flag.built(
                            "raft-apply-timeout",
                            DURATION,
                            "10s",
                            "Maximum time to wait for a log entry to be committed, after which the outcome of its writes is reported as unknown; the time for applying the entry does not count")));

    private static final FlagGroup DATABASE = new FlagGroup(
            "Database",
            List.of(
                    Flag.built(
                            "fk",
                            BOOL,
                            "false",
                            "Enforce foreign key constraints; a change takes effect once all voters run with it"),
                    Flag.built(
                            "db-max-ro-conns",
                            INT,
                            "256",
                            "Number of connections for short reads, limited to two per processor or four in total, whichever is greater; 0 leaves only that limit; a read that runs longer than 100ms moves to an additional connection"),
                    Flag.built(
                            "auto-vacuum-int",
                            DURATION,
                            "0s",
                            "Minimum interval between automatic runs of VACUUM; 0s disables them"),
                    Flag.built(
                            "auto-optimize-int",
                            DURATION,
                            "24h",
                            "Minimum interval between automatic runs of PRAGMA optimize; 0h disables them"),
                    Flag.built(
                            "extensions-path",
                            STRING,
                            "",
                            "Comma-separated paths of SQLite extensions, or of directories or archives that contain them")));

    private static final FlagGroup QUEUE = new FlagGroup(
            "Queued writes",
            List.of(
                    Flag.built(
                            "write-queue-capacity",
                            INT,
                            "1024",
                            "Maximum number of requests in the write queue; when the queue is full, a client waits for space until its timeout expires"),
                    Flag.built(
                            "write-queue-batch-size",
                            INT,
                            "128",
                            "Number of queued requests in a full batch; without -write-queue-tx, a batch that accumulates while another is being written can be up to four times as large"),
                    Flag.built(
                            "write-queue-timeout",
                            DURATION,
                            "50ms",
                            "Maximum time that the first request of a batch waits for further requests; with 0, it waits until the batch is full"),
                    Flag.built(
                            "write-queue-tx",
                            BOOL,
                            "false",
                            "Run each batch of queued writes as one transaction, so that a failed statement rolls back the whole batch")));

    private static final FlagGroup BACKUP_AND_MONITORING = new FlagGroup(
            "Backup, restore, change data capture, metrics, profiles",
            List.of(
                    Flag.built(
                            "auto-backup",
                            STRING,
                            "",
                            "Path of a JSON file that specifies where (S3, GCS or a directory) and how often the leader uploads backups"),
                    Flag.built(
                            "auto-restore",
                            STRING,
                            "",
                            "Path of a JSON file that specifies the backup to restore into a new cluster; existing data is never replaced"),
                    Flag.built(
                            "cdc-config",
                            STRING,
                            "",
                            "Destination of change data capture: stdout, a URL, or the path of a settings file"),
                    Flag.built("otlp-endpoint", STRING, "", "Address (host:port) of an OpenTelemetry collector"),
                    Flag.built(
                            "otlp-interval", DURATION, "30s", "Interval between exports of metrics to the collector"),
                    Flag.built("otlp-insecure", BOOL, "false", "Connect to the collector without TLS"),
                    Flag.built("otlp-no-verify", BOOL, "false", "Do not verify the certificate of the collector"),
                    Flag.built(
                            "otlp-ca-cert", STRING, "", "Path of the PEM CA certificates used to verify the collector"),
                    Flag.built(
                            "otlp-cert", STRING, "", "Path of the PEM client certificate presented to the collector"),
                    Flag.built("otlp-key", STRING, "", "Path of the PEM private key for -otlp-cert"),
                    Flag.built("cpu-profile", STRING, "", "Path of a CPU profile" + RECORDING),
                    Flag.built("mem-profile", STRING, "", "Path of a memory profile" + RECORDING),
                    Flag.built("trace-profile", STRING, "", "Path of a trace of JVM events" + RECORDING)));

    private static final FlagGroup RQLITE_7 = new FlagGroup(
            "Only in rqlite 7",
            List.of(
                    Flag.nothing(
                            "tls1011",
                            BOOL,
                            "false",
                            "Allow TLS 1.0 and 1.1",
                            "TLS versions below 1.2 are not supported"),
                    Flag.built(
                            "http-no-verify", BOOL, "false", "Do not verify the HTTPS certificate of the node to join"),
                    Flag.nothing(
                            "node-encrypt",
                            BOOL,
                            "false",
                            "Encrypt connections between nodes",
                            "-node-cert and -node-key enable TLS between nodes"),
                    Flag.built("join-source-ip", STRING, "", "Source IP address of join requests"),
                    Flag.nothing("expvar", BOOL, "true", "Serve /debug/vars", "/debug/vars is always served"),
                    Flag.nothing("pprof", BOOL, "true", "Serve /debug/pprof", jfr()),
                    Flag.nothing("on-disk", BOOL, "false", "Keep the database on disk", "it always is"),
                    Flag.nothing(
                            "on-disk-path",
                            STRING,
                            "",
                            "Path of the database file",
                            "the database is always db/db.sqlite in the data directory"),
                    Flag.nothing(
                            "on-disk-startup",
                            BOOL,
                            "false",
                            "Keep the database on disk during startup",
                            "the database is always on disk"),
                    new Flag(
                            "raft-timeout",
                            DURATION,
                            "1s",
                            "Older name of -raft-heartbeat-timeout",
                            new Support.Renamed("raft-heartbeat-timeout")),
                    Flag.nothing(
                            "raft-no-freelist-sync",
                            BOOL,
                            "false",
                            "Do not write BoltDB's free list to disk",
                            "the log is not kept in BoltDB"),
                    Flag.nothing(
                            "compression-size",
                            INT,
                            "150",
                            "Minimum size in bytes of a log entry that is compressed",
                            "log entries are never compressed"),
                    Flag.nothing(
                            "compression-batch",
                            INT,
                            "5",
                            "Minimum number of statements in a log entry that is compressed",
                            "log entries are never compressed")));

    private static final FlagGroup ADDED = new FlagGroup(
            "Not in rqlite",
            List.of(
                    Flag.built(
                            "check",
                            BOOL,
                            "false",
                            "Run the checks of rqlited doctor before starting, and do not start if they find an error"),
                    Flag.built(
                            "join-password-file",
                            STRING,
                            "",
                            "Path of a file whose first line is the password of the -join-as user"),
                    Flag.built(
                            "node-tls-mode",
                            STRING,
                            "require",
                            "Mode for switching a running cluster to or from TLS: allow and prefer accept both TLS and plain connections, allow connects without TLS and prefer with TLS; require uses only TLS"),
                    Flag.built(
                            "log-format",
                            STRING,
                            "line",
                            "Log format: line for rqlite's text format, or json for one JSON object per line"),
                    Flag.built(
                            "db-write-budget",
                            DURATION,
                            "10m",
                            "Limit on the work of a write whose request has no db_timeout, at most 24h; the duration is converted to a number of SQLite steps, so that the write succeeds or fails identically on every node"),
                    Flag.built(
                            "db-slow-threshold",
                            DURATION,
                            "1s",
                            "Log each request that takes longer than this, with its SQL text but without parameter values; 0 disables the logging"),
                    Flag.built(
                            "tx-silence",
                            DURATION,
                            "1s",
                            "Time after which a silent transaction lets other writes go first; it goes on if they have not changed its results"),
                    Flag.built(
                            "tx-hold", DURATION, "10s", "The same limit for the sum of the silences of a transaction"),
                    Flag.built("tx-idle", DURATION, "1m", "Time after which a silent transaction is rolled back"),
                    Flag.built(
                            "extensions-allow",
                            STRING,
                            "",
                            "Comma-separated functions and modules of SQLite extensions that writes may use although they are not known to be deterministic; takes effect once all nodes run with it"),
                    Flag.built(
                            "extensions-retire",
                            STRING,
                            "",
                            "Comma-separated names of SQLite extensions that the cluster stops using once all nodes run with this flag"),
                    Flag.built(
                            "changes-keep",
                            DURATION,
                            "0s",
                            "Time for which changes are kept for GET /db/changes; 0s disables the change feed"),
                    Flag.built(
                            "changes-max-size",
                            UINT,
                            "1073741824",
                            "Disk space in bytes for the changes that are kept for the feed and for -cdc-config"),
                    Flag.built(
                            "disk-reserve",
                            UINT,
                            "67108864",
                            "Disk space in bytes to keep free; while a voter has less, the cluster serves only reads, deletions and maintenance; 0 disables the reserve"),
                    Flag.built(
                            "verify-interval",
                            DURATION,
                            "24h",
                            "Interval between comparisons of the databases of all nodes; a node that differs from the majority exits and fetches a copy from another node when restarted; 0 disables the periodic comparison")));

    /// All groups, in the order of the reference page.
    static final List<FlagGroup> GROUPS = List.of(
            GENERAL,
            NetworkFlags.HTTP,
            NetworkFlags.NODE_TLS,
            NetworkFlags.CLUSTER,
            RAFT,
            DATABASE,
            QUEUE,
            BACKUP_AND_MONITORING,
            RQLITE_7,
            ADDED);

    private static final Map<String, Flag> BY_NAME = GROUPS.stream()
            .flatMap(group -> group.flags().stream())
            .collect(Collectors.toUnmodifiableMap(Flag::name, Function.identity()));

    private FlagTable() {}

    static Optional<Flag> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /// Every flag, by name.
    static List<Flag> sorted() {
        return BY_NAME.keySet().stream().sorted().map(BY_NAME::get).toList();
    }

    private static String jfr() {
        return "/debug/pprof is always served; the JVM can also be profiled with jcmd PID JFR.start filename=FILE";
    }
}
