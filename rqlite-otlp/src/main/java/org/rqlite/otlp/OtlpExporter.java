// SPDX-License-Identifier: Apache-2.0
package org.rqlite.otlp;

import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Exporter;

/// Calls a collector by gRPC.
///
/// Each export has a connection of its own. So it uses the current address and certificates, and never waits for gRPC's
/// backoff after the collector has come back.
final class OtlpExporter implements Exporter {
    private static final int CONNECT_MILLIS = 3000; // leaves time for another address

    private final HostPort collector;
    private final Supplier<Optional<SSLContext>> tls;
    private final OtlpConfig config;
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("otlp", true), NioIoHandler.newFactory());

    OtlpExporter(HostPort collector, Supplier<Optional<SSLContext>> tls, OtlpConfig config) {
        this.collector = collector;
        this.tls = tls;
        this.config = config;
    }

    @Override
    public void export(Batch batch) throws IOException {
        var request = OtlpRequest.of(batch, config.attributes());
        var addresses = addresses().iterator();
        var deadline = Deadline.after(config.timeoutMillis(), TimeUnit.MILLISECONDS);
        while (true) {
            try {
                send(request, addresses.next(), deadline);
                return;
            } catch (StatusRuntimeException e) {
                if (e.getCause() instanceof SocketException && addresses.hasNext()) continue;
                var cause = e.getCause() == null ? "" : ": " + e.getCause().getMessage();
                var reason = (e.getMessage() + cause).replaceAll("\\sChannel Pipeline: \\[.*?]", "");
                throw new IOException("%.400s; %s".formatted(reason, cure(e.getStatus())), e);
            }
        }
    }

    private List<InetSocketAddress> addresses() throws IOException {
        try {
            return collector.sockets();
        } catch (UnknownHostException e) {
            throw new IOException("cannot resolve " + collector.host() + "; check -otlp-endpoint", e);
        }
    }

    private void send(ExportMetricsServiceRequest request, InetSocketAddress address, Deadline deadline)
            throws IOException {
        var channel = channel(address);
        try {
            var partial = MetricsServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(config.headers()))
                    .withCompression(config.compression())
                    .withDeadline(deadline)
                    .export(request)
                    .getPartialSuccess();
            if (partial.getRejectedDataPoints() > 0)
                throw new IOException("the collector rejected %d data points: %.400s"
                        .formatted(partial.getRejectedDataPoints(), partial.getErrorMessage()));
        } finally {
            channel.shutdownNow();
        }
    }

    private ManagedChannel channel(InetSocketAddress address) {
        // Compose allows an underscore in a name. gRPC refuses it in an address, and cannot part it from a port.
        var nameless = InetAddress.ofLiteral(address.getAddress().getHostAddress());
        var builder = NettyChannelBuilder.forAddress(new InetSocketAddress(nameless, address.getPort()))
                .overrideAuthority(collector.host().contains("_") ? collector.host() : collector.text())
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .directExecutor()
                .disableRetry();
        tls.get().ifPresentOrElse(context -> builder.sslContext(forHttp2(context)), builder::usePlaintext);
        return builder.build();
    }

    private static JdkSslContext forHttp2(SSLContext context) {
        var alpn = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                context, true, null, IdentityCipherSuiteFilter.INSTANCE, alpn, ClientAuth.NONE, null, false);
    }

    private String cure(Status status) {
        var port = "check that -otlp-endpoint is the gRPC port of a running collector";
        return switch (status.getCode()) {
            case UNAUTHENTICATED, PERMISSION_DENIED -> "check the credentials in OTEL_EXPORTER_OTLP_HEADERS";
            case UNIMPLEMENTED -> "give the collector a pipeline for metrics";
            case DEADLINE_EXCEEDED -> port + ", or raise OTEL_EXPORTER_OTLP_TIMEOUT";
            case UNAVAILABLE, INTERNAL, UNKNOWN -> {
                if (tls.get().isEmpty()) yield port + ", and omit -otlp-insecure if it has TLS";
                yield port + " that fits -otlp-ca-cert and -otlp-cert, or set -otlp-insecure if it has no TLS";
            }
            default -> "see the log of the collector";
        };
    }

    @Override
    public void close() {
        var _ = loop.shutdownGracefully(1, 2, TimeUnit.SECONDS); // the last connection may still be closing
    }
}
