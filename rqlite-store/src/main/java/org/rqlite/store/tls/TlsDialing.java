// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.tls;

import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.rqlite.security.Tls;

/// Dials with the certificates of the moment, though gRPC keeps one context for the life of a channel.
public final class TlsDialing extends SslContext {
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2");

    private final Tls tls;

    /// @param tls of the node-to-node port
    public TlsDialing(Tls tls) {
        this.tls = tls;
    }

    private SslContext current() {
        var parameters = tls.dialing();
        return new JdkSslContext(
                tls.context(),
                true,
                List.of(parameters.getCipherSuites()),
                IdentityCipherSuiteFilter.INSTANCE,
                HTTP_2,
                ClientAuth.NONE,
                parameters.getProtocols(),
                false);
    }

    /// gRPC has the engine check the name.
    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return current().newEngine(allocator, tls.serverName(host), port);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        throw new IllegalStateException("a node is dialed by its address");
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public List<String> cipherSuites() {
        return current().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // gRPC asks for it
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return tls.context().getClientSessionContext();
    }
}
