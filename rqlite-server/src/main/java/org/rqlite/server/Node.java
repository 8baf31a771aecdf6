// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.rqlite.api.Halt;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.http.HttpServer;
import org.rqlite.security.ApiSecurity;
import org.rqlite.server.backup.AutoBackups;
import org.rqlite.server.discovery.OpenDiscovery;
import org.rqlite.server.doctor.DataFolder;
import org.rqlite.server.doctor.Finding;
import org.rqlite.server.doctor.ListenAddresses;
import org.rqlite.server.formation.Forming;
import org.rqlite.server.formation.WayIn;
import org.rqlite.server.security.Security;
import org.rqlite.server.security.SecurityWatch;
import org.rqlite.store.FolderState;
import org.rqlite.store.Store;
import org.rqlite.store.StoreException;

/// A running node: its parts, put together in the order in which they start and stop.
final class Node implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Node.class.getName());
    // lines that operators look for under the names of these parts
    private static final System.Logger HTTP_LOG = System.getLogger("org.rqlite.http");
    private static final System.Logger STORE_LOG = System.getLogger("org.rqlite.store");

    private final HttpServer http;
    private final Store store;
    private final ServerConfig config;
    private final Security security;
    private final Optional<Discovering> discovering;
    private final AutoBackups backups;

    private Node(
            HttpServer http,
            Store store,
            ServerConfig config,
            Security security,
            Optional<Discovering> discovering,
            AutoBackups backups) {
        this.http = http;
        this.store = store;
        this.config = config;
        this.security = security;
        this.discovering = discovering;
        this.backups = backups;
    }

    /// Starts a node. The HTTP API answers from the first moment, before the store is open; the store is open when this
    /// returns, be it in a cluster or not.
    ///
    /// @param discovery closed by the caller, after this
    /// @throws StartException if a part does not start; those started before are stopped again
    static Node start(
            ServerConfig config, Security security, Optional<OpenDiscovery> discovery, Program program, Halt halt) {
        var clock = WrongClock.configured();
        var version = program.version();
        var metrics = new Metrics();
        var backups = new AutoBackups(config.backups(), Plugins::storage, metrics, clock);
        prepare(config, security);

        var raftAddress = config.addresses().raftAdvertised();
        var nodeId = config.nodeId().orElse(raftAddress);
        var discovering =
                discovery.map(open -> new Discovering(open, config.formation().with(security.client()), halt, clock));
        var late = new LateStore(
                new Peer(nodeId, "", raftAddress, config.formation().self().voter()));
        var sources = new StatusSources(version, clock).sources();
        sources.put("store", late);
        sources.put("network", new NetworkReport());
        sources.put("cluster", StatusSources.cluster(() -> late.get().cluster().self()));
        sources.put("mux", StatusSources.mux(config.addresses().raftBind().toString(), security.peers()));
        discovering.ifPresent(part -> sources.put("disco", part));

        sources.putAll(backups.sources());
        ProcessMetrics.show(metrics, program);
        SecurityWatch.show(metrics, security);
        var http = listen(
                config,
                security.api(),
                new HttpServer.Parts(
                        late,
                        sources,
                        version.version(),
                        halt,
                        clock.instant(),
                        metrics,
                        ProcessMetrics.variables(program)));
        try {
            var store = Store.open(
                    config.store(version.version(), apiUrl(config, security, http)),
                    new Store.Surroundings(
                            halt,
                            clock,
                            new SecureRandom(),
                            metrics,
                            UnaryOperator.identity(),
                            late::opening,
                            security.peers()));
            late.open(store);
            return new Node(http, store, config, security, discovering, backups);
        } catch (StoreException e) {
            http.close();
            throw new StartException("failed to open store", e);
        } catch (RuntimeException e) {
            http.close();
            throw e;
        }
    }

    /// Gets the node into its cluster; blocks until it is in one. HTTP answers all the while.
    ///
    /// @param signals that end the wait
    /// @throws StartException if the node cannot be in a cluster, or was told to stop before
    void form(StopSignals signals) {
        var formation = store.formation();
        var cluster = store.services().cluster();
        var time = new SignalTime(signals);
        var wayIn = discovering
                .<WayIn>map(part -> part.wayIn(formation, cluster, time, new SecureRandom()))
                .orElseGet(() -> new Forming(
                        formation,
                        config.formation().with(security.client()),
                        Optional.empty(),
                        time,
                        new SecureRandom()));
        store.waitsFor(wayIn::waiting);
        new Clustering(wayIn, formation, signals).run();
        discovering.ifPresent(part -> part.keep(formation, cluster, new SecureRandom()));
        backups.start(store, signals::awaitOr);
        // its clients have neither a password nor a certificate
        var open =
                !security.api().authorizer().isEnabled() && security.api().tls().isEmpty();
        if (open && !System.getProperty("rqlite.warm-up", "").equals("false")) http.warmUp();
        var api = config.addresses().httpForOthers(http.address().getPort());
        LOG.log(Level.INFO, "node HTTP API available at " + apiUrl(config, security, http));
        LOG.log(Level.INFO, "connect using the command-line tool via ''rqlite -H {0} -p {1}''", api.host(), api.port());
    }

    /// Stops in order: queued writes written, leadership handed over, no new requests, those under way finished, the
    /// node removed from its cluster if it is to be, the log folded into the database file.
    ///
    /// Under 3 seconds when idle.
    @Override
    public void close() {
        discovering.ifPresent(Discovering::close);
        var cluster = store.services().cluster();
        http.stopQueue(); // while this node, or its way to the leader, is whole
        var farewell = new Farewell(cluster, store.formation()::stage, config.ending());
        backups.beginStop();
        farewell.stepDown();
        HTTP_LOG.log(Level.INFO, "closing HTTP service on " + text(http));
        http.close();
        backups.close();
        farewell.leave();
        var id = cluster.self().id();
        store.close();
        STORE_LOG.log(
                Level.INFO,
                "store closed with node ID " + id + ", listening on "
                        + config.addresses().raftAdvertised());
    }

    private static String apiUrl(ServerConfig config, Security security, HttpServer http) {
        return security.api().scheme() + "://"
                + config.addresses().httpForOthers(http.address().getPort());
    }

    /// Makes the data folder, and says what is to be said before anything listens.
    private static void prepare(ServerConfig config, Security security) {
        var folder = config.dataFolder();
        // SQLite's driver takes what follows it for settings
        if (folder.toAbsolutePath().toString().indexOf('?') >= 0) {
            throw new StartException("data directory " + folder + " has a '?' in its path: choose another name");
        }
        refuseObstacles(config);
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new StartException("failed to create data directory " + folder, e);
        }
        var fresh = !Files.exists(folder.resolve("node.json"));
        LOG.log(
                Level.INFO,
                fresh
                        ? "no preexisting node state detected in " + folder + ", node may be bootstrapping"
                        : "preexisting node state detected in " + folder);
        // a node that was once started there, and has a database of its own since
        DataFolder.ofRqlite(folder).ifPresent(found -> LOG.log(Level.WARNING, text(found)));
        var loopback = config.addresses().raftBindsLoopback();
        if (loopback && security.files().isEmpty()) return; // somebody tries it out
        security.gap()
                .ifPresent(gap -> LOG.log(
                        Level.WARNING,
                        "the node-to-node port %s is open to %s and %s; %s"
                                .formatted(
                                        config.addresses().raftBind(),
                                        loopback ? "all users of this machine" : "other machines",
                                        gap.fault(),
                                        gap.cure())));
    }

    /// Before anything is changed: what a person can mend is told in one line.
    private static void refuseObstacles(ServerConfig config) {
        var folder = config.dataFolder();
        try {
            var obstacle = DataFolder.obstacle(folder);
            if (obstacle.isPresent()) {
                var failed = Files.isDirectory(folder) ? "open store" : "create data directory " + folder;
                throw refused(failed, obstacle.get());
            }
            var closed = new ListenAddresses(
                            config.addresses().httpBind(), config.addresses().raftBind())
                    .closed();
            if (closed.isEmpty()) return;
            FolderState.read(folder).holder().ifPresent(process -> {
                throw new StartException("the node of " + folder + " runs already, as process " + process);
            });
            var first = closed.getFirst();
            throw refused(first.flag().equals("http-addr") ? "start HTTP server" : "open store", first.finding());
        } catch (IOException e) {
            throw new StartException("failed to look at data directory " + folder, e);
        }
    }

    private static StartException refused(String what, Finding finding) {
        return new StartException("failed to " + what + ": " + text(finding));
    }

    private static String text(Finding finding) {
        return finding.text() + ": " + finding.cure();
    }

    private static HttpServer listen(ServerConfig config, ApiSecurity security, HttpServer.Parts parts) {
        try {
            var server = HttpServer.start(config.http(), parts, security);
            HTTP_LOG.log(Level.INFO, "service listening on " + text(server));
            return server;
        } catch (UncheckedIOException e) {
            throw new StartException("failed to start HTTP server", e);
        }
    }

    private static String text(HttpServer server) {
        var bound = server.address();
        return HostPort.of(bound.getAddress(), bound.getPort()).text();
    }
}
