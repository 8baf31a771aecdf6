// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.rqlite.api.Backup;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Backups;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.testkit.Prerequisites;

/// A node's port with nothing behind it but what a test sets: the real service on a real server.
public final class PeerNode implements AutoCloseable {
    static final UUID CLUSTER = UUID.fromString("c0ffee00-0000-0000-0000-000000000001");
    static final UUID OTHER = UUID.fromString("c0ffee00-0000-0000-0000-000000000002");
    static final Duration SOON = Duration.ofSeconds(10);

    /// Runs a forwarded request.
    interface Runner {
        Served run(Request request, ResultSink results);
    }

    /// Answers a question.
    interface Answers {
        Answer answer(Question question);
    }

    /// Loads a database.
    interface Loader {
        Served load(DatabaseSource database);
    }

    /// Hands out a snapshot.
    interface Snapshots {
        HeldSnapshot snapshot() throws IOException;
    }

    volatile Greeting greeting = greeting("server", Optional.of(CLUSTER));
    volatile Answers answers = _ -> new Answer.Done();
    volatile Runner runner = (_, _) -> Served.LOCALLY;
    volatile Loader loads = _ -> {
        throw new IllegalStateException("no load is expected");
    };
    volatile Backups backups = (_, _) -> {
        throw new NotOpenException();
    };
    volatile Snapshots snapshots = () -> {
        throw new IOException("no snapshot here");
    };
    final Queue<Integer> together = new ConcurrentLinkedQueue<>(); // requests of each message
    final PeerService service;
    private final Server server;

    private PeerNode(PeerLimits limits, InetSocketAddress at, ServerServiceDefinition... others) throws IOException {
        service = PeerService.of(new Handler(), limits, PeerSecurity.none());
        var builder = NettyServerBuilder.forAddress(at);
        builder.addServices(List.of(others));
        service.install(builder);
        server = builder.build().start();
    }

    public static PeerNode start() throws IOException {
        return start(PeerLimits.DEFAULT);
    }

    static PeerNode start(PeerLimits limits) throws IOException {
        return new PeerNode(limits, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    static PeerNode startWith(ServerServiceDefinition other) throws IOException {
        return new PeerNode(PeerLimits.DEFAULT, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), other);
    }

    static PeerNode startAt(int port) throws IOException {
        return new PeerNode(PeerLimits.DEFAULT, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /// On IPv6 alone. Skips the calling test where this machine has none; fails it where `CI` is set.
    static PeerNode startOnIpv6() throws IOException {
        try {
            return new PeerNode(PeerLimits.DEFAULT, new InetSocketAddress(InetAddress.ofLiteral("::1"), 0));
        } catch (IOException _) {
            throw Prerequisites.missing("the address ::1 cannot be used: enable IPv6");
        }
    }

    int port() {
        return server.getPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    static Greeting greeting(String id, Optional<UUID> cluster) {
        var member =
                new Member(id, new UUID(1, 2), id + ":4002", "http://" + id + ":4001", true, "3.54.1", "linux/amd64");
        return new Greeting(Greeting.PROTOCOL, cluster, member, 1, false, 1, 3);
    }

    /// A client of the same cluster.
    public static PeerClient client() {
        return client(Optional.of(CLUSTER));
    }

    static PeerClient client(Optional<UUID> cluster) {
        var greeting = greeting("client", cluster);
        return PlainClients.open(() -> greeting, PeerLimits.DEFAULT);
    }

    static PeerClient client(PeerLimits limits) {
        var greeting = greeting("client", Optional.of(CLUSTER));
        return PlainClients.open(() -> greeting, limits);
    }

    /// The usual limits, to be narrowed one by one.
    static Limits limits() {
        return new Limits();
    }

    static final class Limits {
        int requestBytes = 64 << 20;
        int receivingBytes = 64 << 20;
        int frameBytes = 16 << 10;
        int connections = 10;
        int calls = 100;
        int pulls = 2;
        Duration stall = Duration.ofSeconds(20);
        Duration forward = Duration.ofHours(1);

        PeerLimits get() {
            return new PeerLimits(
                    requestBytes,
                    receivingBytes,
                    64 << 10,
                    frameBytes,
                    connections,
                    calls,
                    200,
                    pulls,
                    Duration.ofSeconds(30),
                    forward,
                    stall,
                    Duration.ofSeconds(10),
                    PeerLimits.DEFAULT.rowBytesMax());
        }
    }

    @Override
    public void close() {
        service.close();
        server.shutdownNow();
        try {
            server.awaitTermination();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Handler implements BlockingHandler {
        @Override
        public Greeting greeting() {
            return greeting;
        }

        @Override
        public Answer answer(Greeting from, Question question) {
            return answers.answer(question);
        }

        @Override
        public Served run(Greeting from, Request request, ResultSink results) {
            return runner.run(request, results);
        }

        @Override
        public void run(Greeting from, List<Forwarded> requests) {
            together.add(requests.size());
            BlockingHandler.super.run(from, requests);
        }

        @Override
        public void backup(Greeting from, Backup backup, BackupSink sink) {
            backups.backUp(backup, sink);
        }

        @Override
        public Served load(Greeting from, DatabaseSource database) {
            return loads.load(database);
        }

        @Override
        public HeldSnapshot snapshot(Greeting from) throws IOException {
            return snapshots.snapshot();
        }
    }
}
