// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http;

import io.helidon.http.DirectHandler.EventType;
import io.helidon.http.encoding.ContentEncodingContext;
import io.helidon.http.media.MediaContext;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Halt;
import org.rqlite.api.Services;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.http.console.Console;
import org.rqlite.http.guard.Deadlines;
import org.rqlite.http.guard.Guard;
import org.rqlite.http.guard.GuardedSocketOptions;
import org.rqlite.http.guard.IdleTimer;
import org.rqlite.http.guard.ListenerWatch;
import org.rqlite.http.guard.MemoryBudget;
import org.rqlite.http.queue.QueueBounds;
import org.rqlite.http.queue.WriteQueue;
import org.rqlite.http.route.CommonHeaders;
import org.rqlite.http.route.EarlyAnswer;
import org.rqlite.http.route.Front;
import org.rqlite.http.route.Node;
import org.rqlite.security.ApiSecurity;

/// A node's HTTP server, from its start to its stop.
public final class HttpServer implements AutoCloseable {
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(2);
    private static final Duration NEVER = Duration.ofDays(1); // the guard closes idle connections, not Helidon

    private final WebServer server;
    private final Guard guard;
    private final ListenerWatch watch;
    private final Node node;
    private final InetSocketAddress address;

    private HttpServer(WebServer server, Guard guard, ListenerWatch watch, Node node, InetSocketAddress address) {
        this.server = server;
        this.guard = guard;
        this.watch = watch;
        this.node = node;
        this.address = address;
    }

    /// What the server speaks for.
    ///
    /// @param services what the node does for its clients, asked for at each use
    /// @param status parts that report about themselves, by their name in `/status`
    /// @param version of this build, for the header of every answer
    /// @param halt is told if the listener or a thread of the server ends, or memory does
    /// @param start of this process; the numbers of queued writes begin there
    /// @param metrics of the node; the server adds its own
    /// @param variables what `/debug/vars` shows besides, by name
    public record Parts(
            Supplier<Services> services,
            SortedMap<String, DiagnosticSource> status,
            String version,
            Halt halt,
            Instant start,
            Metrics metrics,
            SortedMap<String, DiagnosticSource> variables) {}

    /// Binds and serves.
    ///
    /// @param config settings
    /// @param parts what it speaks for
    /// @param security who is let in
    /// @return the running server, which the caller closes
    /// @throws UncheckedIOException if the address cannot be bound
    public static HttpServer start(HttpConfig config, Parts parts, ApiSecurity security) {
        var wanted = config.host().isEmpty()
                ? new InetSocketAddress(config.port())
                : new InetSocketAddress(config.host(), config.port());
        var bound = bindable(wanted);
        if (config.shared()) HelidonGlobals.leaveAlone();
        else HelidonGlobals.own();
        return serve(config, parts, security, bound);
    }

    private static HttpServer serve(HttpConfig config, Parts parts, ApiSecurity security, InetSocketAddress bound) {
        var timeouts = config.timeouts();
        var connectionsMax = connectionsMax(config, security);
        var guard = Guard.start(
                new Deadlines(timeouts.head(), timeouts.stall(), timeouts.body(), timeouts.write(), timeouts.idle()),
                connectionsMax);
        var headers = new CommonHeaders(parts.version(), config.allowOrigin(), security.authorizer());
        var database = new CurrentDatabase(parts.services());
        var queue = WriteQueue.start(bounds(config), database, unixNanos(parts.start()), parts.metrics());
        guard.whenDead(halting(parts.halt()));
        queue.whenDead(halting(parts.halt()));
        var node = new Node(
                database,
                parts.services(),
                queue,
                parts.status(),
                parts.halt(),
                parts.metrics(),
                parts.variables(),
                security,
                Console.find(parts.services(), parts.metrics()));
        var limits = config.limits();
        var memory = new MemoryBudget(limits.memoryBytes());
        var front = new Front(
                node,
                addresses(config, bound),
                headers,
                guard,
                new Front.Bounds(memory, limits.bodyBytesMax(), timeouts.write()));
        var server = settings(config, bound, headers)
                .maxTcpConnections(connectionsMax)
                .addConnectionSelector(Protocols.selector(config, guard, memory, security.tls()))
                .connectionOptions(new GuardedSocketOptions(guard))
                .routing(HttpRouting.builder().addFilter(front).error(Throwable.class, front))
                .build()
                .start();
        if (!server.isRunning()) {
            queue.close();
            guard.close();
            throw new UncheckedIOException(new IOException("cannot listen address=" + bound));
        }
        if (config.shared()) guard.idleTimer().end(reachable(bound));
        var watch = ListenerWatch.start(reachable(bound), WATCH_PERIOD, parts.halt());
        node.console().ifPresent(Console::start);
        return new HttpServer(server, guard, watch, node, bound);
    }

    private static int connectionsMax(HttpConfig config, ApiSecurity security) {
        var most = config.limits().connectionsMax();
        return security.tls().isPresent() ? Math.min(most, config.limits().tlsConnectionsMax()) : most;
    }

    // from within this process
    private static InetSocketAddress reachable(InetSocketAddress bound) {
        return bound.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), bound.getPort())
                : bound;
    }

    // half of the memory for what clients send: the other half is for what is not queued
    private static QueueBounds bounds(HttpConfig config) {
        var queue = config.queue();
        return new QueueBounds(
                queue.capacity(),
                config.limits().memoryBytes() / 2,
                queue.batchSize(),
                queue.timeout(),
                queue.transaction(),
                config.shutdownGrace());
    }

    private static long unixNanos(Instant time) {
        return Duration.between(Instant.EPOCH, time).toNanos();
    }

    private static Thread.UncaughtExceptionHandler halting(Halt halt) {
        return (thread, thrown) ->
                halt.halt(Halt.Reason.DEFECT, "thread " + thread.getName() + " ended by an exception", thrown);
    }

    // Helidon logs a failed bind and says no more; so try first, which also picks the port if any will do
    private static InetSocketAddress bindable(InetSocketAddress wanted) {
        if (wanted.isUnresolved()) {
            throw new UncheckedIOException(new IOException("unknown host to listen on: " + wanted.getHostString()));
        }
        try (var probe = new ServerSocket()) {
            probe.bind(wanted);
            return new InetSocketAddress(wanted.getAddress(), probe.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen address=" + wanted, e);
        }
    }

    private static WebServerConfig.Builder settings(HttpConfig config, InetSocketAddress bound, CommonHeaders headers) {
        var early = new EarlyAnswer(headers);
        var direct = DirectHandlers.builder();
        for (var type : EventType.values()) direct.addHandler(type, early);
        return WebServer.builder()
                .bindAddress(bound)
                .serviceRegistry(HelidonGlobals.noServices())
                .featuresDiscoverServices(false)
                .protocolsDiscoverServices(false)
                .mediaContext(MediaContext.builder()
                        .mediaSupportsDiscoverServices(false)
                        .build())
                .contentEncoding(ContentEncodingContext.builder()
                        .contentEncodingsDiscoverServices(false)
                        .build())
                .directHandlers(direct.build())
                .idleConnectionTimeout(NEVER)
                .idleConnectionPeriod(config.shared() ? IdleTimer.PERIOD : NEVER)
                .shutdownGracePeriod(config.shutdownGrace())
                .shutdownHook(false);
    }

    private static Front.Addresses addresses(HttpConfig config, InetSocketAddress bound) {
        var host = bound.getHostString();
        var bind = host.indexOf(':') < 0
                ? host + ":" + bound.getPort()
                : HostPort.of(bound.getAddress(), bound.getPort()).text();
        var advertised = config.advertisedAddress().isEmpty() ? bind : config.advertisedAddress();
        return new Front.Addresses(bind, advertised, config.allowOrigin());
    }

    /// Where the server listens.
    ///
    /// @return with the port that was picked if any would do
    public InetSocketAddress address() {
        return address;
    }

    /// Takes no more queued writes, and writes those that are queued, for at most the grace; all else is served on.
    /// For a node to do before it can no longer write. May be called twice.
    public void stopQueue() {
        node.queue().close();
    }

    /// Stops accepting, lets running requests finish within the grace, cuts the rest. May be called twice.
    @Override
    public void close() {
        stopQueue();
        node.console().ifPresent(Console::stop);
        watch.close();
        guard.endSilent();
        server.stop();
        guard.close();
    }
}
