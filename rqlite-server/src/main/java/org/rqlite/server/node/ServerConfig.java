// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.backup.BackupFiles;
import org.rqlite.formation.discovery.OpenDiscovery;
import org.rqlite.formation.join.FormationConfig;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.http.HttpConfig;
import org.rqlite.server.flags.Addresses;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;
import org.rqlite.server.logging.LogConfig;
import org.rqlite.server.logging.LogFormat;
import org.rqlite.server.logging.RaftLogLevel;
import org.rqlite.server.webhook.WebhookConfig;
import org.rqlite.store.CaptureWish;
import org.rqlite.store.StoreConfig;

/// What the command line says, for each part in its own words.
///
/// @param dataFolder absolute
/// @param nodeId as given; empty for the default
/// @param addresses of the HTTP API and between nodes
/// @param allowOrigin whose pages may read answers of the HTTP API; empty for none
/// @param queue how the HTTP API queues writes
/// @param foreignKeys whether SQLite enforces them
/// @param formation how it gets into a cluster
/// @param ending what it does for the cluster before it stops
/// @param raft times of the consensus layer
/// @param snapshots when to take one
/// @param backups where the settings of automatic backup and restore are
/// @param sqlite limits of the database engine
/// @param verifyInterval between two comparisons of all nodes' databases; zero for none
/// @param slowThreshold a request that takes longer is logged; zero for none
/// @param transactions how long their clients may be silent
/// @param upkeep what the cluster does by itself
/// @param transport how the node talks to others
public record ServerConfig(
        Path dataFolder,
        Optional<String> nodeId,
        AddressConfig addresses,
        String allowOrigin,
        HttpConfig.Queue queue,
        boolean foreignKeys,
        FormationConfig formation,
        StoreConfig.Ending ending,
        StoreConfig.Raft raft,
        StoreConfig.Snapshots snapshots,
        BackupFiles backups,
        StoreConfig.Sqlite sqlite,
        Duration verifyInterval,
        Duration slowThreshold,
        StoreConfig.Transactions transactions,
        StoreConfig.Upkeep upkeep,
        StoreConfig.Transport transport) {
    // what rqlite's library takes for 0
    private static final Duration SNAPSHOT_INTERVAL_UNSET = Duration.ofMinutes(2);

    /// Reads a command line that passed validation.
    static ServerConfig of(CommandLine line) {
        return new ServerConfig(
                Path.of(line.dataFolder()).toAbsolutePath(),
                Optional.of(line.word("node-id")).filter(id -> !id.isEmpty()),
                AddressConfig.of(line),
                line.word("http-allow-origin"),
                queue(line),
                line.toggle("fk"),
                formation(line),
                new StoreConfig.Ending(
                        line.toggle("raft-shutdown-stepdown"), line.toggle("raft-cluster-remove-shutdown")),
                new StoreConfig.Raft(
                        line.span("raft-heartbeat-timeout"),
                        line.span("raft-election-timeout"),
                        line.span("raft-apply-timeout"),
                        line.span("raft-commit-timeout")),
                snapshots(line),
                backups(line),
                sqlite(line),
                line.span("verify-interval"),
                line.span("db-slow-threshold"),
                new StoreConfig.Transactions(line.span("tx-silence"), line.span("tx-hold"), line.span("tx-idle")),
                new StoreConfig.Upkeep(
                        line.span("auto-vacuum-int"),
                        line.span("auto-optimize-int"),
                        line.span("raft-reap-node-timeout"),
                        line.span("raft-reap-read-only-node-timeout"),
                        line.toggle("raft-remove-shutdown")),
                new StoreConfig.Transport(
                        line.toggle("compress-snap-transport"),
                        Optional.of(line.word("join-source-ip"))
                                .filter(ip -> !ip.isEmpty())
                                .map(InetAddress::ofLiteral)));
    }

    /// Opens the discovery mode that a command line asks for, without using the network.
    ///
    /// @param providers by mode
    /// @return empty without `-disco-mode`
    /// @throws org.rqlite.formation.discovery.DiscoveryFlagException if it can never work
    public static Optional<OpenDiscovery> discovery(CommandLine line, Map<String, DiscoveryProvider> providers) {
        var mode = line.word("disco-mode");
        if (mode.isEmpty()) return Optional.empty();
        // the doctor also takes flags that are not valid
        int port = ListenAddress.parse(line.word("raft-addr"))
                .map(ListenAddress::port)
                .filter(given -> given > 0)
                .orElse(1);
        var settings = new OpenDiscovery.Flags(mode, line.word("disco-config"), line.word("disco-key"), port);
        return Optional.of(OpenDiscovery.open(settings, providers));
    }

    /// The files of `-auto-backup` and `-auto-restore`.
    public static BackupFiles backups(CommandLine line) {
        return new BackupFiles(line.word("auto-backup"), line.word("auto-restore"));
    }

    /// What a command line asks to be captured.
    ///
    /// @param webhook the settings of `-cdc-config`
    static StoreConfig.Capture capture(CommandLine line, Optional<WebhookConfig> webhook) {
        var wish = new CaptureWish(
                line.span("changes-keep"),
                webhook.map(WebhookConfig::tableFilter),
                webhook.filter(given -> !given.rowIdsOnly()).isPresent());
        return new StoreConfig.Capture(wish, line.whole("changes-max-size"));
    }

    /// The flags that begin with `-extensions`.
    public static StoreConfig.Extensions extensions(CommandLine line) {
        return new StoreConfig.Extensions(
                line.entries("extensions-path").stream().map(Path::of).toList(),
                line.entries("extensions-retire"),
                line.entries("extensions-allow"));
    }

    /// What the log needs, which is there before all else.
    public static LogConfig log(CommandLine line) {
        var format = line.word("log-format").equals("json") ? LogFormat.JSON : LogFormat.LINE;
        return new LogConfig(format, RaftLogLevel.of(line.word("raft-log-level")));
    }

    HttpConfig http() {
        var bind = addresses.httpBind();
        return HttpConfig.of(bind.host(), bind.port(), addresses.httpAdvertised())
                .withAllowOrigin(allowOrigin)
                .with(queue);
    }

    /// @param apiUrl where clients reach this node
    StoreConfig store(String version, String apiUrl, StoreConfig.Capture capture) {
        var bind = addresses.raftBind();
        var host = bind.host().isEmpty() ? "0.0.0.0" : bind.host();
        return new StoreConfig(
                dataFolder,
                new StoreConfig.Identity(nodeId, version),
                new StoreConfig.Addresses(host, bind.port(), addresses.raftAdvertised(), apiUrl),
                foreignKeys,
                new StoreConfig.Forming(
                        formation.self().voter(),
                        formation.boot().expect(),
                        formation.named(),
                        !backups.restore().isEmpty()),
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
                StoreConfig.Host.ownProcess());
    }

    private static HttpConfig.Queue queue(CommandLine line) {
        return new HttpConfig.Queue(
                Math.toIntExact(line.whole("write-queue-capacity")),
                Math.toIntExact(line.whole("write-queue-batch-size")),
                line.span("write-queue-timeout"),
                line.toggle("write-queue-tx"));
    }

    private static FormationConfig formation(CommandLine line) {
        var self = new FormationConfig.Self(
                Addresses.raftAdvertised(line), Addresses.own(line), !line.toggle("raft-non-voter"));
        var targets = line.entries("join").stream()
                .flatMap(entry -> JoinTarget.parse(entry).stream())
                .distinct()
                .toList();
        return new FormationConfig(
                self,
                targets,
                new FormationConfig.Rounds(Math.toIntExact(line.whole("join-attempts")), line.span("join-interval")),
                new FormationConfig.Boot(
                        Math.toIntExact(line.whole("bootstrap-expect")), line.span("bootstrap-expect-timeout")),
                line.span("cluster-connect-timeout"));
    }

    private static StoreConfig.Snapshots snapshots(CommandLine line) {
        var interval = line.span("raft-snap-int");
        var entries = line.whole("raft-snap");
        var walBytes = line.whole("raft-snap-wal-size");
        var walCounts = walBytes > 0 && !interval.isZero();
        return new StoreConfig.Snapshots(
                interval.isZero() ? SNAPSHOT_INTERVAL_UNSET : interval,
                entries == 0 ? StoreConfig.Snapshots.DEFAULT.entries() : entries,
                walCounts ? walBytes : Long.MAX_VALUE);
    }

    private static StoreConfig.Sqlite sqlite(CommandLine line) {
        var initial = StoreConfig.Sqlite.DEFAULT;
        var most = line.whole("db-max-ro-conns");
        int readers = most == 0 ? initial.readers() : (int) Math.min(most, initial.readers());
        return new StoreConfig.Sqlite(
                readers,
                initial.lengthMax(),
                initial.mmap(),
                line.span("db-write-budget"),
                line.whole("disk-reserve"),
                extensions(line));
    }
}
