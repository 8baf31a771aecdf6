// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import static org.rqlite.server.flags.FlagType.BOOL;
import static org.rqlite.server.flags.FlagType.DURATION;
import static org.rqlite.server.flags.FlagType.INT;
import static org.rqlite.server.flags.FlagType.STRING;
import static org.rqlite.server.flags.FlagType.UINT;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private static final FlagGroup HTTP = new FlagGroup(
            "HTTP API",
            List.of(
                    Flag.built(
                            "http-addr",
                            STRING,
                            "localhost:4001",
                            "Address (host:port) on which the HTTP API listens; a wildcard host such as 0.0.0.0 also requires -http-adv-addr"),
                    Flag.built(
                            "http-adv-addr",
                            STRING,
                            "",
                            "HTTP API address advertised to other nodes and to clients; defaults to -http-addr"),
                    Flag.built(
                            "http-allow-origin",
                            STRING,
                            "",
                            "Value of the Access-Control-Allow-Origin header in every response"),
                    Flag.built("auth", STRING, "", "Path of the credentials file, which is reloaded when it changes"),
                    Flag.built(
                            "http-cert",
                            STRING,
                            "",
                            "Path of the PEM certificate for the HTTP API; together with -http-key, enables HTTPS"),
                    Flag.built("http-key", STRING, "", "Path of the PEM private key for -http-cert"),
                    Flag.built(
                            "http-ca-cert",
                            STRING,
                            "",
                            "Path of the PEM CA certificates used to verify HTTPS clients and the https:// targets of -join"),
                    Flag.built("http-verify-client", BOOL, "false", "Require a certificate from every HTTPS client"),
                    Flag.built(
                            "http-verify-common-name",
                            STRING,
                            "",
                            "Common name required in the certificate of an HTTPS client")));

    private static final FlagGroup NODE_TLS = new FlagGroup(
            "TLS between nodes",
            List.of(
                    Flag.built(
                            "node-cert",
                            STRING,
                            "",
                            "Path of the PEM certificate for node-to-node connections; together with -node-key, enables TLS between nodes"),
                    Flag.built("node-key", STRING, "", "Path of the PEM private key for -node-cert"),
                    Flag.built(
                            "node-ca-cert", STRING, "", "Path of the PEM CA certificates used to verify other nodes"),
                    Flag.built(
                            "node-no-verify",
                            BOOL,
                            "false",
                            "Do not verify the certificates of the nodes that this node connects to"),
                    Flag.built(
                            "node-verify-client",
                            BOOL,
                            "false",
                            "Require a certificate from every node that connects to this node"),
                    Flag.built(
                            "node-verify-server-name",
                            STRING,
                            "",
                            "Host name required in the certificate of every node that this node connects to"),
                    Flag.built(
                            "node-verify-common-name",
                            STRING,
                            "",
                            "Common name required in the certificate of every node that connects to this node")));

    private static final FlagGroup CLUSTER = new FlagGroup(
            "Cluster and discovery",
            List.of(
                    Flag.built(
                            "raft-addr",
                            STRING,
                            "localhost:4002",
                            "Address (host:port) on which this node listens for other nodes"),
                    Flag.built(
                            "raft-adv-addr",
                            STRING,
                            "",
                            "Node-to-node address advertised to other nodes; defaults to -raft-addr"),
                    Flag.built(
                            "join",
                            STRING,
                            "",
                            "Comma-separated list of nodes to join or to form a new cluster with, each as host:port or as the URL of its HTTP API; with -bootstrap-expect, the list may include this node"),
                    Flag.built(
                            "join-attempts",
                            INT,
                            "5",
                            "Number of times to try the nodes of the -join list; ignored with -bootstrap-expect"),
                    Flag.built("join-interval", DURATION, "3s", "Time to wait between attempts to join"),
                    Flag.built(
                            "join-as",
                            STRING,
                            "",
                            "User name with which this node joins and leaves the cluster; the password is taken from -join-password-file, RQLITE_JOIN_PASSWORD or the -auth file, in that order"),
                    Flag.built(
                            "bootstrap-expect",
                            INT,
                            "0",
                            "Number of nodes that form a new cluster together, which must be the same on each of them; with 0, this node joins an existing cluster or starts alone"),
                    Flag.built(
                            "bootstrap-expect-timeout",
                            DURATION,
                            "120s",
                            "Maximum time to join or form a cluster, after which the node exits with code 1"),
                    Flag.built(
                            "disco-mode",
                            STRING,
                            "",
                            "Method by which nodes discover each other: consul-kv, etcd-kv, dns, dns-srv, or a mode provided by a plugin"),
                    Flag.built(
                            "disco-key",
                            STRING,
                            "rqlite",
                            "Key prefix under which the nodes of one cluster register in the discovery service"),
                    Flag.built(
                            "disco-config",
                            STRING,
                            "",
                            "Settings of the discovery mode, as JSON text or as the path of a file or pipe that contains it"),
                    Flag.built(
                            "raft-non-voter",
                            BOOL,
                            "false",
                            "Join the cluster as a read replica, which receives all data but does not vote; applies only when the node joins"),
                    later(
                            "raft-remove-shutdown",
                            BOOL,
                            "false",
                            "Shut down when this node is removed from the cluster",
                            "removing nodes"),
                    Flag.built(
                            "raft-cluster-remove-shutdown",
                            BOOL,
                            "false",
                            "Remove this node from the cluster during a clean shutdown"),
                    Flag.built(
                            "raft-shutdown-stepdown",
                            BOOL,
                            "true",
                            "Transfer leadership before shutting down, unless this node is the only voter"),
                    later(
                            "raft-reap-node-timeout",
                            DURATION,
                            "0h",
                            "Time after which the leader removes an unreachable voter; 0h disables the removal",
                            "removing nodes"),
                    later(
                            "raft-reap-read-only-node-timeout",
                            DURATION,
                            "0h",
                            "Time after which the leader removes an unreachable read replica; 0h disables the removal",
                            "removing nodes"),
                    Flag.built(
                            "cluster-connect-timeout",
                            DURATION,
                            "30s",
                            "Maximum time to wait for another node to accept a connection; during a join, a node that does not respond within 2s is considered down"),
                    later(
                            "compress-snap-transport",
                            BOOL,
                            "false",
                            "Compress snapshots sent between nodes; must be the same on all nodes",
                            "compression of snapshots")));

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
                    nothing(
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
                            "Maximum time to wait for a log entry to be committed and applied; after that, the outcome of its writes is reported as unknown")));

    private static final FlagGroup DATABASE = new FlagGroup(
            "Database",
            List.of(
                    Flag.built(
                            "fk",
                            BOOL,
                            "false",
                            "Enforce foreign key constraints; the setting is fixed when the cluster is created"),
                    Flag.built(
                            "db-max-ro-conns",
                            INT,
                            "256",
                            "Maximum number of read connections; the node never opens more than two per processor or four in total, whichever is greater, and 0 leaves only that limit"),
                    later(
                            "auto-vacuum-int",
                            DURATION,
                            "0s",
                            "Minimum interval between automatic runs of VACUUM; 0s disables them",
                            "automatic VACUUM"),
                    new Flag(
                            "auto-optimize-int",
                            DURATION,
                            "24h",
                            "Minimum interval between automatic runs of PRAGMA optimize; 0h disables them",
                            new Support.NotBuilt("automatic optimize", Set.of(new FlagValue.Span(Duration.ZERO)))),
                    later(
                            "extensions-path",
                            STRING,
                            "",
                            "Comma-separated paths of SQLite extensions, or of directories or archives that contain them",
                            "SQLite extensions")));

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
                    later(
                            "cdc-config",
                            STRING,
                            "",
                            "Destination of change data capture: stdout, a URL, or the path of a settings file",
                            "change data capture"),
                    later(
                            "otlp-endpoint",
                            STRING,
                            "",
                            "Address (host:port) of an OpenTelemetry collector",
                            "OpenTelemetry"),
                    later(
                            "otlp-interval",
                            DURATION,
                            "30s",
                            "Interval between exports of metrics to the collector",
                            "OpenTelemetry"),
                    later("otlp-insecure", BOOL, "false", "Connect to the collector without TLS", "OpenTelemetry"),
                    later(
                            "otlp-no-verify",
                            BOOL,
                            "false",
                            "Do not verify the certificate of the collector",
                            "OpenTelemetry"),
                    later(
                            "otlp-ca-cert",
                            STRING,
                            "",
                            "Path of the PEM CA certificates used to verify the collector",
                            "OpenTelemetry"),
                    later(
                            "otlp-cert",
                            STRING,
                            "",
                            "Path of the PEM client certificate presented to the collector",
                            "OpenTelemetry"),
                    later("otlp-key", STRING, "", "Path of the PEM private key for -otlp-cert", "OpenTelemetry"),
                    Flag.built("cpu-profile", STRING, "", "Path of a CPU profile" + RECORDING),
                    Flag.built("mem-profile", STRING, "", "Path of a memory profile" + RECORDING),
                    Flag.built("trace-profile", STRING, "", "Path of a trace of JVM events" + RECORDING)));

    private static final FlagGroup RQLITE_7 = new FlagGroup(
            "Only in rqlite 7",
            List.of(
                    nothing(
                            "tls1011",
                            BOOL,
                            "false",
                            "Allow TLS 1.0 and 1.1",
                            "TLS versions below 1.2 are not supported"),
                    Flag.built(
                            "http-no-verify", BOOL, "false", "Do not verify the HTTPS certificate of the node to join"),
                    nothing(
                            "node-encrypt",
                            BOOL,
                            "false",
                            "Encrypt connections between nodes",
                            "-node-cert and -node-key enable TLS between nodes"),
                    later(
                            "join-source-ip",
                            STRING,
                            "",
                            "Source IP address of join requests",
                            "choosing the source address"),
                    nothing("expvar", BOOL, "true", "Serve /debug/vars", "/debug/vars is always served"),
                    nothing("pprof", BOOL, "true", "Serve /debug/pprof", jfr()),
                    nothing("on-disk", BOOL, "false", "Keep the database on disk", "it always is"),
                    nothing(
                            "on-disk-path",
                            STRING,
                            "",
                            "Path of the database file",
                            "the database is always db/db.sqlite in the data directory"),
                    nothing(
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
                    nothing(
                            "raft-no-freelist-sync",
                            BOOL,
                            "false",
                            "Do not write BoltDB's free list to disk",
                            "the log is not kept in BoltDB"),
                    nothing(
                            "compression-size",
                            INT,
                            "150",
                            "Minimum size in bytes of a log entry that is compressed",
                            "log entries are never compressed"),
                    nothing(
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
    static final List<FlagGroup> GROUPS =
            List.of(GENERAL, HTTP, NODE_TLS, CLUSTER, RAFT, DATABASE, QUEUE, BACKUP_AND_MONITORING, RQLITE_7, ADDED);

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

    private static Flag later(String name, FlagType type, String initial, String help, String part) {
        return new Flag(name, type, initial, help, new Support.NotBuilt(part, Set.of()));
    }

    private static Flag nothing(String name, FlagType type, String initial, String help, String reason) {
        return new Flag(name, type, initial, help, new Support.NoMeaning(reason));
    }

    private static String jfr() {
        return "/debug/pprof is always served; the JVM can also be profiled with jcmd PID JFR.start filename=FILE";
    }
}
