// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.tls;

import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsMode;

/// Stands before gRPC at the node-to-node port: no byte gets there before its sender is let in.
///
/// A stranger has ten seconds, and one of 256 places, of which the oldest gives way. Handshakes are computed on one
/// thread of their own, not on those that carry the log (I10).
public final class TlsPort implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int WAITING_MAX = 256;
    private static final long HANDSHAKE_SECONDS = 10;
    private static final String ALERT =
            "15030300020246"; // protocol_version: by it a node without TLS knows what is wrong

    private final Tls tls;
    private final TlsMode mode;
    private final SequencedSet<Channel> waiting = new LinkedHashSet<>(); // guarded by itself
    private final ExecutorService handshakes = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().daemon().name("node-handshakes").factory());

    /// @param mode says whether nodes without TLS are let in as well
    public TlsPort(Tls tls, TlsMode mode) {
        this.tls = tls;
        this.mode = mode;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new Arrival(grpc);
    }

    @Override
    public void close() {
        handshakes.shutdown();
    }

    private void await(Channel channel) {
        Channel oldest;
        synchronized (waiting) {
            waiting.add(channel);
            if (waiting.size() <= WAITING_MAX) return;
            oldest = waiting.removeFirst();
        }
        var _ = oldest.close();
    }

    private void forget(Channel channel) {
        synchronized (waiting) {
            waiting.remove(channel);
        }
    }

    /// One connection until it is let in or closed. Its event loop alone.
    private final class Arrival extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;
        private @Nullable Future<?> deadline;
        private boolean spoken;

        Arrival(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            var channel = context.channel();
            deadline = context.executor()
                    .schedule(
                            () -> {
                                var _ = channel.close();
                            },
                            HANDSHAKE_SECONDS,
                            TimeUnit.SECONDS);
            await(channel);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (deadline != null) deadline.cancel(false);
            forget(context.channel());
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (spoken || !(message instanceof ByteBuf bytes) || !bytes.isReadable()) {
                ReferenceCountUtil.release(message);
                return;
            }
            spoken = true;
            if (bytes.getByte(bytes.readerIndex()) == Tls.HANDSHAKE) {
                var engine = tls.context().createSSLEngine();
                engine.setUseClientMode(false);
                engine.setSSLParameters(tls.accepting("h2"));
                context.pipeline().addFirst(new SslHandler(engine, handshakes));
            } else if (mode == TlsMode.REQUIRE) {
                tls.refused(context.channel().remoteAddress(), "it speaks without TLS");
                var _ = context.writeAndFlush(
                        Unpooled.wrappedBuffer(HexFormat.of().parseHex(ALERT)));
            } else {
                admit(context);
            }
            context.pipeline().fireChannelRead(message);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) admit(context);
                else if (handshake.cause() instanceof SSLException why)
                    tls.refused(context.channel().remoteAddress(), String.valueOf(why.getMessage()));
            } else if (!(event instanceof ProtocolNegotiationEvent)) { // by which gRPC would begin
                context.fireUserEventTriggered(event);
            }
        }

        private void admit(ChannelHandlerContext context) {
            context.pipeline()
                    .replace(
                            this,
                            "admitted",
                            InternalProtocolNegotiators.serverPlaintext().newHandler(grpc));
            context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
        }
    }
}
