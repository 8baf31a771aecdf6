// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/// Chooses the threads on which calls at the node-to-node port run (I9, I10). gRPC's own pool has no bound.
///
/// Ratis's calls block on the disk, but never on another call that comes in. Votes have a pool of their own, so they
/// do not wait behind the log. All other calls stay on the network's thread: our listeners only gather bytes, and the
/// rest is refused.
///
/// A call has at most one task in a queue. So a queue is bounded by refusing new calls, and never by dropping the
/// task of a call that was let in.
final class CallThreads implements ServerCallExecutorSupplier, ServerInterceptor {
    static final int THREADS = 4; // of each pool; a leader has two streams to a follower
    static final int WAITING_MAX = 1024;

    private static final String RAFT = "ratis.grpc.RaftServerProtocolService";
    // gRPC chooses the executor before it starts a call, and only the headers go from one step to the next
    private static final Metadata.Key<String> SURPLUS =
            Metadata.Key.of("rqlite-surplus", Metadata.ASCII_STRING_MARSHALLER);

    private final ThreadPoolExecutor log = pool("node-log-");
    private final ThreadPoolExecutor votes = pool("node-votes-");

    /// Its threads end when they are idle, so it serves until the last call has ended.
    private static ThreadPoolExecutor pool(String name) {
        var threads = Thread.ofPlatform().daemon().name(name, 1).factory();
        var pool = new ThreadPoolExecutor(THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /// Takes over the calls of a server that is being built.
    void install(NettyServerBuilder builder) {
        builder.directExecutor().callExecutor(this).intercept(this);
    }

    /// Has the threads end as soon as they are idle.
    void close() {
        log.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
        votes.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }

    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        var method = call.getMethodDescriptor();
        if (!RAFT.equals(method.getServiceName())) return Runnable::run;
        var pool = method.getType() == MethodDescriptor.MethodType.UNARY ? votes : log;
        if (pool.getQueue().size() < WAITING_MAX) return pool;
        headers.put(SURPLUS, "true");
        return Runnable::run;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (headers.containsKey(SURPLUS)) {
            call.close(Status.UNAVAILABLE.withDescription("too many calls are waiting"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        var listener = next.startCall(call, headers);
        return RAFT.equals(call.getMethodDescriptor().getServiceName()) ? new QuietReset<>(listener) : listener;
    }

    /// Ratis logs a warning for each stream that is reset. It holds nothing for one without a message, and is not told.
    private static final class QuietReset<Q> extends SimpleForwardingServerCallListener<Q> {
        private boolean spoken; // one thread at a time, by gRPC's rule

        QuietReset(ServerCall.Listener<Q> listener) {
            super(listener);
        }

        @Override
        public void onMessage(Q message) {
            spoken = true;
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            if (spoken) super.onCancel();
        }
    }
}
