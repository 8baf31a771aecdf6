// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.rqlite.api.Halt;
import org.rqlite.api.Peer;
import org.rqlite.api.Services;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.backup.AutoBackups;
import org.rqlite.formation.Clustering;
import org.rqlite.formation.StopRequest;
import org.rqlite.formation.discovery.DiscoveryFlagException;
import org.rqlite.formation.discovery.OpenDiscovery;
import org.rqlite.formation.join.FormationException;
import org.rqlite.http.HttpServer;
import org.rqlite.security.Authorizer;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.security.Security;
import org.rqlite.server.security.SecurityWatch;
import org.rqlite.server.status.NetworkReport;
import org.rqlite.server.status.ProcessMetrics;
import org.rqlite.server.status.Program;
import org.rqlite.server.status.StatusSources;
import org.rqlite.server.webhook.Webhook;
import org.rqlite.server.webhook.WebhookConfig;
import org.rqlite.server.webhook.WebhookConfigException;
import org.rqlite.server.webhook.WebhookCounters;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.recovery.Startup;
import org.rqlite.store.wiring.Store;

/// A running node: its parts, in the order in which they start and stop. Several may live in one JVM.
public final class Node implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Node.class.getName());
    // lines that operators look for under the names of these parts
    private static final System.Logger HTTP_LOG = System.getLogger("org.rqlite.http");
    private static final System.Logger STORE_LOG = System.getLogger("org.rqlite.store");

    private final ServerConfig config;
    private final Surroundings surroundings;
    private final Security security;
    private final Optional<OpenDiscovery> discovery;
    private final Clustering clustering;
    private final AutoBackups backups;
    private final Optional<HttpServer> http;
    private final LateStore late;
    private final Store store;
    private final SecurityWatch securityWatch;
    private final Optional<MetricsExport> export;
    private final Optional<Webhook> webhook;

    /// What a node gets from the program that runs it.
    ///
    /// @param program as `/status` shows it
    /// @param plugins discovery modes and kinds of storage
    /// @param halt is told when the node is broken
    /// @param clock the wall clock
    /// @param hosting whether the process is the node's own
    public record Surroundings(Program program, Plugins plugins, Halt halt, InstantSource clock, Hosting hosting) {}

    private Node(CommandLine line, Surroundings surroundings, Security security, Optional<OpenDiscovery> discovery) {
        this.config = ServerConfig.of(line);
        this.surroundings = surroundings;
        this.security = security;
        this.discovery = discovery;
        var metrics = new Metrics();
        var clock = surroundings.clock();
        clustering = new Clustering(config.formation().with(security.client()), discovery, surroundings.halt(), clock);
        backups = new AutoBackups(config.backups(), surroundings.plugins()::storage, metrics, clock);
        webhook = webhook(line, metrics);
        Preparation.run(config, security);

        var raftAddress = config.addresses().raftAdvertised();
        var voter = config.formation().self().voter();
        late = new LateStore(new Peer(config.nodeId().orElse(raftAddress), "", raftAddress, voter));
        export = MetricsExport.open(line, security, surroundings);
        securityWatch = SecurityWatch.start(security);
        try {
            http = surroundings.hosting().servesHttp() ? Optional.of(listen(metrics)) : Optional.empty();
            store = open(metrics, ServerConfig.capture(line, webhook.map(Webhook::config)));
        } catch (RuntimeException e) {
            securityWatch.close();
            export.ifPresent(MetricsExport::close);
            throw e;
        }
        if (export.isPresent())
            export.get().start(store.services().cluster().self().id(), metrics);
        if (webhook.isPresent())
            webhook.get().start(store.services().cluster().self().id(), store.outbox(), surroundings.halt());
    }

    /// Starts a node. The HTTP API answers before the store is open. The store is open when this returns, whether the
    /// node is in a cluster or not.
    ///
    /// @param line flags that have passed [org.rqlite.server.flags.Validation]
    /// @throws StartException if a part does not start; those started before are stopped again (M4)
    /// @throws org.rqlite.server.security.SecurityFlagException if a file of users or certificates cannot be used
    /// @throws org.rqlite.backup.BackupException if the settings of backups are wrong
    public static Node start(CommandLine line, Surroundings surroundings) {
        var security = Security.read(line, System.getenv());
        var discovery = discovery(line, surroundings.plugins());
        try {
            return new Node(line, surroundings, security, discovery);
        } catch (RuntimeException e) {
            discovery.ifPresent(OpenDiscovery::close);
            throw e;
        }
    }

    /// Blocks until the node is in its cluster and an automatic restore is done. HTTP answers all the while.
    ///
    /// @param stop ends the wait
    /// @throws StartException if the node cannot be in a cluster, or was told to stop before
    /// @throws org.rqlite.backup.BackupException if the restore failed, or was ended by the stop
    public void form(StopRequest stop) {
        store.waitsFor(clustering::waiting);
        try {
            clustering.start(store.formation(), store.services().cluster(), stop);
        } catch (FormationException e) {
            throw new StartException("clustering failure", e);
        }
        backups.start(store, stop::awaitOr);
        http.ifPresent(this::announce);
        if (!config.upkeep().stopsWhenRemoved()) return;
        store.whenRemoved(() -> {
            LOG.log(Level.WARNING, "this node is no member any more, stopping because of -raft-remove-shutdown");
            stop.request();
        });
    }

    private void announce(HttpServer server) {
        var api = config.addresses().httpForOthers(server.address().getPort());
        LOG.log(Level.INFO, "node HTTP API available at " + apiUrl());
        LOG.log(
                Level.INFO,
                "connect using the command-line tool via 'rqlite -H " + api.host() + " -p " + api.port() + "'");
    }

    /// What the node does for its clients. To be asked for again at each use.
    public Services services() {
        return store.services();
    }

    /// The users of `-auth`.
    public Authorizer authorizer() {
        return security.api().authorizer();
    }

    /// Stops a node that is broken, as a kill would: it writes and uploads nothing more.
    public void abandon() {
        try (securityWatch;
                backups) {
            export.ifPresent(MetricsExport::close);
            store.abandon();
            webhook.ifPresent(Webhook::close);
            clustering.close();
            backups.abandon();
            http.ifPresent(HttpServer::close);
        } finally {
            discovery.ifPresent(OpenDiscovery::close);
        }
    }

    /// Stops in order: queued writes written, leadership handed over, no new requests, those under way finished, the
    /// node removed from its cluster if it is to be, the log folded into the database file.
    ///
    /// Under 3 seconds when idle.
    @Override
    public void close() {
        try (securityWatch) {
            clustering.close();
            http.ifPresent(HttpServer::stopQueue); // while this node, or its way to the leader, is whole
            store.endFeeds();
            webhook.ifPresent(Webhook::close); // while it can still note what was delivered
            backups.beginStop();
            store.stepDownBeforeStop();
            http.ifPresent(server -> {
                HTTP_LOG.log(Level.INFO, "closing HTTP service on " + text(server));
                server.close();
            });
            backups.close();
            export.ifPresent(MetricsExport::beginStop);
            store.leaveBeforeStop();
            var id = store.services().cluster().self().id();
            store.close();
            STORE_LOG.log(
                    Level.INFO,
                    "store closed with node ID " + id + ", listening on "
                            + config.addresses().raftAdvertised());
        } finally {
            export.ifPresent(MetricsExport::close);
            discovery.ifPresent(OpenDiscovery::close);
        }
    }

    private static Optional<OpenDiscovery> discovery(CommandLine line, Plugins plugins) {
        try {
            var discovery = ServerConfig.discovery(line, plugins.discovery());
            discovery.ifPresent(open -> LOG.log(Level.INFO, "discovery mode: " + open.mode()));
            return discovery;
        } catch (DiscoveryFlagException e) {
            throw new StartException("clustering failure", e);
        }
    }

    private static Optional<Webhook> webhook(CommandLine line, Metrics metrics) {
        var counters = new WebhookCounters(metrics);
        try {
            return WebhookConfig.read(line.word("cdc-config"))
                    .map(given -> new Webhook(given, Path.of(line.dataFolder()), counters));
        } catch (WebhookConfigException e) {
            throw new StartException("failed to create CDC Service", e);
        }
    }

    private HttpServer listen(Metrics metrics) {
        var program = surroundings.program();
        var sources = new StatusSources(program.version(), surroundings.clock()).sources();
        sources.put("store", late);
        sources.put("extensions", late::extensions);
        sources.put("network", new NetworkReport());
        sources.put("cluster", StatusSources.cluster(() -> late.get().cluster().self()));
        sources.put("mux", StatusSources.mux(config.addresses().raftBind().toString(), security.peers()));
        clustering.status().ifPresent(status -> sources.put("disco", status));
        sources.putAll(backups.sources());
        export.ifPresent(status -> sources.put("otlp_metrics", status));
        webhook.ifPresent(status -> sources.put("cdc", status));
        ProcessMetrics.show(metrics, program);
        SecurityWatch.show(metrics, security);
        var parts = new HttpServer.Parts(
                late,
                sources,
                program.version().version(),
                surroundings.halt(),
                surroundings.clock().instant(),
                metrics,
                ProcessMetrics.variables(program));
        try {
            var host = surroundings.hosting().host();
            var settings = host.shared() ? config.http().withMemory(host.memoryBytes()) : config.http();
            var server = HttpServer.start(settings, parts, security.api());
            HTTP_LOG.log(Level.INFO, "service listening on " + text(server));
            return server;
        } catch (UncheckedIOException e) {
            throw new StartException("failed to start HTTP server", e);
        }
    }

    private Store open(Metrics metrics, StoreConfig.Capture capture) {
        try {
            var startup = new Startup(
                    config.store(surroundings.program().version().version(), apiUrl(), capture)
                            .with(surroundings.hosting().host()),
                    new Store.Surroundings(
                            surroundings.halt(),
                            surroundings.clock(),
                            new SecureRandom(),
                            metrics,
                            UnaryOperator.identity(),
                            late::opening,
                            security.peers()),
                    config.formation().boot().timeout());
            var opened = startup.open(PeersFile.read(config.dataFolder()));
            late.open(opened);
            return opened;
        } catch (RuntimeException e) {
            http.ifPresent(HttpServer::close);
            throw e instanceof StoreException ? new StartException("failed to open store", e) : e;
        }
    }

    /// Empty without an HTTP API.
    private String apiUrl() {
        return http.map(server -> security.api().scheme() + "://"
                        + config.addresses().httpForOthers(server.address().getPort()))
                .orElse("");
    }

    private static String text(HttpServer server) {
        var bound = server.address();
        return HostPort.of(bound.getAddress(), bound.getPort()).text();
    }
}
