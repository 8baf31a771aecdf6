// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.rqlite.api.DatabaseException;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.security.Caller;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.tls.TlsPort;

/// The service that a node offers to other nodes, on the gRPC server that Ratis runs (A9).
public final class PeerService implements AutoCloseable {
    /// Its name on the wire, the only one besides Ratis's own that is let through.
    public static final String NAME = "org.rqlite.Peer";

    private static final int METADATA_BYTES_MAX = 16 << 10;

    private final PeerHandler handler;
    private final PeerLimits limits;
    private final Allowance allowance;
    private final CallThreads threads = new CallThreads();
    private final PeerSecurity security;
    private volatile boolean compressesSnapshots;

    private PeerService(PeerHandler handler, PeerLimits limits, PeerSecurity security) {
        this.security = security;
        this.handler = handler;
        this.limits = limits;
        this.allowance = new Allowance(limits);
    }

    /// A service that serves once it is installed.
    ///
    /// @param handler does what is asked for
    /// @param limits of what strangers can cost
    /// @param security who is let in, and may do what
    /// @return not yet served
    public static PeerService of(PeerHandler handler, PeerLimits limits, PeerSecurity security) {
        return new PeerService(handler, limits, security);
    }

    /// Has snapshots sent with gRPC's gzip, which nodes of every release read, if the settings say so.
    public PeerService with(StoreConfig.Transport transport) {
        compressesSnapshots = transport.compressesSnapshots();
        return this;
    }

    /// Adds the service and its limits to a server that is being built. Once.
    ///
    /// @param builder of the server
    public void install(NettyServerBuilder builder) {
        security.tls().ifPresent(tls -> builder.protocolNegotiator(new TlsPort(tls, security.mode())));
        builder.addService(ServerServiceDefinition.builder(NAME)
                        .addMethod(Wire.ASK, this::ask)
                        .addMethod(Wire.FORWARD, this::forward)
                        .addMethod(Wire.PULL, this::pull)
                        .addMethod(Wire.BACKUP, this::backup)
                        .addMethod(Wire.LOAD, this::load)
                        .addMethod(Wire.STREAM, this::stream)
                        .addMethod(Wire.FETCH, this::fetch)
                        .build())
                .addTransportFilter(allowance)
                .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                // ends the requests of a node that vanished without closing its connection
                .keepAliveTime(limits.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
                // half of what nodes do, for clocks are not alike
                .permitKeepAliveTime(limits.keepAlive().toMillis() / 2, TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true);
        threads.install(builder);
    }

    /// Ends what streams and takes no more calls. Before the server is closed; may be called twice.
    @Override
    public void close() {
        allowance.close();
        threads.close();
    }

    private ServerCall.Listener<byte[]> ask(ServerCall<byte[], byte[]> call, Metadata headers) {
        return admit(call, headers, limits.callTimeMax(), PeerLimits.MESSAGE_BYTES_MAX, (from, message, out) -> {
            var question = MessageCodec.question(message);
            var self = handler.greeting();
            var refusal = CallCheck.otherCluster(from, self);
            if (refusal.isPresent() && !(question instanceof Question.Meta)) return refusal;
            var answer = MessageCodec.encode(handler(call, headers).answer(from, question));
            var head = new Metadata();
            head.put(Wire.GREETING, GreetingCodec.encode(handler.greeting())); // it may have changed meanwhile
            out.head(head);
            out.send(answer);
            return Optional.empty();
        });
    }

    private ServerCall.Listener<byte[]> forward(ServerCall<byte[], byte[]> call, Metadata headers) {
        return admit(call, headers, limits.forwardTimeMax(), limits.requestBytesMax(), (from, message, out) -> {
            var refusal = CallCheck.otherCluster(from, handler.greeting());
            if (refusal.isPresent()) return refusal;
            var request = ForwardCodec.decode(message);
            var results = new ResultPieces(
                    limits.pieceBytes(),
                    limits.rowBytesMax(),
                    out::send,
                    request.exact().isPresent());
            var handle = new RequestHandle(ForwardCodec.number(message), new Cancellation());
            out.whenCancelled(() -> handle.cancellation().cancel(Cancellation.CLIENT_GONE));
            try {
                results.served(handler(call, headers).run(from, request, results, handle));
            } catch (DatabaseException e) {
                results.drop();
                results.fault(e);
            }
            return Optional.empty();
        });
    }

    private ServerCall.Listener<byte[]> pull(ServerCall<byte[], byte[]> call, Metadata headers) {
        if (compressesSnapshots) call.setCompression("gzip");
        return admit(call, headers, limits.forwardTimeMax(), PeerLimits.MESSAGE_BYTES_MAX, (from, message, out) -> {
            var refusal = CallCheck.otherCluster(from, handler.greeting());
            if (refusal.isPresent()) return refusal;
            var wanted = SnapshotMessage.resume(message);
            if (!allowance.beginPull()) {
                return Optional.of(Refusal.because(
                        "this node is already sending its database to %d other nodes".formatted(limits.pullsMax())));
            }
            try (var snapshot = handler.snapshot(from)) {
                new SnapshotPieces(snapshot, limits.pieceBytes(), out::send).sendFrom(wanted);
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(Refusal.because(String.valueOf(e.getMessage())));
            } finally {
                allowance.endPull();
            }
        });
    }

    private ServerCall.Listener<byte[]> backup(ServerCall<byte[], byte[]> call, Metadata headers) {
        return admit(call, headers, limits.forwardTimeMax(), PeerLimits.MESSAGE_BYTES_MAX, (from, message, out) -> {
            var refusal = CallCheck.otherCluster(from, handler.greeting());
            if (refusal.isPresent()) return refusal;
            var backup = BackupCodec.decode(message);
            var pieces = new BackupPieces(out::send);
            try {
                handler(call, headers).backup(from, backup, pieces);
                pieces.end();
            } catch (DatabaseException e) {
                pieces.fault(e);
            }
            return Optional.empty();
        });
    }

    private ServerCall.Listener<byte[]> load(ServerCall<byte[], byte[]> call, Metadata headers) {
        if (Allowance.isSurplus(call.getAttributes())) return refuse(call, tooManyConnections());
        var self = handler.greeting();
        return switch (CallCheck.of(headers, self, limits.forwardTimeMax())) {
            case CallCheck.Refused(var refusal) -> refuse(call, refusal);
            case CallCheck.Admitted(var from) -> {
                var refusal = CallCheck.otherCluster(from, self);
                if (refusal.isPresent()) yield refuse(call, refusal.get());
                var key = headers.get(Wire.KEY);
                yield new UploadCall(
                        call,
                        allowance,
                        file -> handler(call, headers).load(from, key == null ? file : file.with(LoadCodec.key(key))));
            }
        };
    }

    private ServerCall.Listener<byte[]> stream(ServerCall<byte[], byte[]> call, Metadata headers) {
        if (Allowance.isSurplus(call.getAttributes())) return refuse(call, tooManyConnections());
        var self = handler.greeting();
        return switch (CallCheck.of(headers, self, limits.forwardTimeMax())) {
            case CallCheck.Refused(var refusal) -> refuse(call, refusal);
            case CallCheck.Admitted(var from) -> {
                var id = UUID.randomUUID();
                var stream =
                        new ServedStream(call, handler(call, headers), allowance, from, id, () -> allowance.forget(id));
                var refusal = CallCheck.otherCluster(from, self).or(() -> allowance.keep(id, stream));
                if (refusal.isPresent()) yield refuse(call, refusal.get());
                stream.begin(self);
                if (allowance.isClosed()) stream.stop();
                yield stream;
            }
        };
    }

    private ServerCall.Listener<byte[]> fetch(ServerCall<byte[], byte[]> call, Metadata headers) {
        return admit(call, headers, limits.forwardTimeMax(), PeerLimits.MESSAGE_BYTES_MAX, (from, message, out) -> {
            var wanted = Fetch.decode(message);
            var request = allowance.stream(wanted.stream())
                    .filter(stream -> stream.isOf(from))
                    .flatMap(stream -> stream.request(wanted.number()));
            if (request.isEmpty()) return Optional.of(Refusal.because("no such results"));
            request.get().fetchedBy(out);
            return Optional.empty();
        });
    }

    private PeerHandler handler(ServerCall<?, ?> call, Metadata headers) {
        if (!security.authorizer().isEnabled()) return handler;
        var caller = Caller.of(Objects.requireNonNullElse(headers.get(Wire.CALLER), ""));
        var socket =
                (InetSocketAddress) Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        return new AuthorizedHandler(handler, security.authorizer(), caller, socket);
    }

    private interface Served {
        Optional<Refusal> run(Greeting from, byte[] message, PeerCall out);
    }

    private ServerCall.Listener<byte[]> admit(
            ServerCall<byte[], byte[]> call, Metadata headers, Duration timeMax, int bytesMax, Served served) {
        if (Allowance.isSurplus(call.getAttributes())) {
            return refuse(call, tooManyConnections());
        }
        return switch (CallCheck.of(headers, handler.greeting(), timeMax)) {
            case CallCheck.Refused(var refusal) -> refuse(call, refusal);
            case CallCheck.Admitted(var from) ->
                new PeerCall(call, allowance, bytesMax, (message, out) -> served.run(from, message, out));
        };
    }

    private Refusal tooManyConnections() {
        return Refusal.because("too many connections, at most " + limits.connectionsMax());
    }

    private static ServerCall.Listener<byte[]> refuse(ServerCall<byte[], byte[]> call, Refusal refusal) {
        refusal.close(call);
        return new ServerCall.Listener<>() {};
    }
}
