// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.disco;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Checks the certificate of the other side of a TLS connection. Any thread.
///
/// The JDK checks the chain, the dates, the algorithms and the extended key usage. Two things are accepted that it
/// would refuse, as Go accepts them: a host name with an underscore, and any `keyUsage` or `nsCertType` in the first
/// certificate.
public final class PeerTrust extends X509ExtendedTrustManager {
    private static final Pattern HOST = Pattern.compile("([\\w.-]*[\\w-])\\.?(:\\d+)?");
    private static final Integer DNS_NAME = 2; // RFC 5280, 4.2.1.6

    private final X509ExtendedTrustManager jdk;

    private interface Check {
        void run() throws CertificateException;
    }

    private PeerTrust(X509ExtendedTrustManager jdk) {
        this.jdk = jdk;
    }

    /// Trusts the given certificate authorities.
    ///
    /// @param authorities none for the default authorities of this JVM
    /// @return for any number of connections
    public static PeerTrust of(Collection<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (var authority : authorities) store.setCertificateEntry("authority-" + store.size(), authority);
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities.isEmpty() ? null : store);
            return of(factory);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the certificate authorities cannot be loaded", e);
        }
    }

    /// Trusts what a factory of the JDK trusts.
    ///
    /// @param factory initialized
    /// @return for any number of connections
    public static PeerTrust of(TrustManagerFactory factory) {
        return new PeerTrust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        Check check = () -> jdk.checkServerTrusted(LenientLeaf.in(chain), type, socket);
        if (socket instanceof SSLSocket secure)
            server(chain[0], secure.getHandshakeSession(), secure.getSSLParameters(), secure::setSSLParameters, check);
        else check.run();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        Check check = () -> jdk.checkServerTrusted(LenientLeaf.in(chain), type, engine);
        server(chain[0], engine.getHandshakeSession(), engine.getSSLParameters(), engine::setSSLParameters, check);
    }

    /// The JDK refuses an underscore before it compares names. So such a name is compared here, and the JDK is told to
    /// leave out that one check. So is a name that gRPC could not parse, which comes with its port.
    private static void server(
            X509Certificate leaf,
            @Nullable SSLSession session,
            SSLParameters parameters,
            Consumer<SSLParameters> connection,
            Check check)
            throws CertificateException {
        var identification = parameters.getEndpointIdentificationAlgorithm();
        var host = HOST.matcher(session == null || session.getPeerHost() == null ? "" : session.getPeerHost());
        var ours = host.matches() && (host.group(1).contains("_") || host.group(2) != null);
        if (!ours || identification == null || identification.isEmpty()) {
            check.run();
            return;
        }
        parameters.setEndpointIdentificationAlgorithm("");
        connection.accept(parameters);
        try {
            check.run();
        } finally {
            parameters.setEndpointIdentificationAlgorithm(identification);
            connection.accept(parameters);
        }
        checkName(leaf, host.group(1));
    }

    /// As in Go, the common name does not count, and a wildcard stands for the whole first label (RFC 9525, 6.3).
    private static void checkName(X509Certificate leaf, String host) throws CertificateException {
        var name = host.toLowerCase(Locale.ROOT);
        var wildcard = name.replaceFirst("^[^.]+\\.", "*.");
        var named = Stream.ofNullable(leaf.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(entry -> DNS_NAME.equals(entry.getFirst()))
                .map(entry -> String.valueOf(entry.get(1)).toLowerCase(Locale.ROOT))
                .anyMatch(entry -> entry.equals(name) || entry.equals(wildcard));
        if (!named) throw new CertificateException("No subject alternative DNS name matching " + host + " found.");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        jdk.checkServerTrusted(LenientLeaf.in(chain), type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        jdk.checkClientTrusted(LenientLeaf.in(chain), type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        jdk.checkClientTrusted(LenientLeaf.in(chain), type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        jdk.checkClientTrusted(LenientLeaf.in(chain), type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
