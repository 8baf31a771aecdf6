// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Judges the other side's certificate: by the JDK's rules, then by the flags. A refusal says what was presented.
final class Trust extends X509ExtendedTrustManager {
    private final TlsConfig config;
    private final List<X509Certificate> authorities;
    private final X509ExtendedTrustManager jdk;

    private interface Rule {
        void check() throws CertificateException;
    }

    /// @param authorities none for those of the JDK
    Trust(TlsConfig config, List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var authority : authorities) store.setCertificateEntry("authority-" + store.size(), authority);
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(authorities.isEmpty() ? null : store);
        this.config = config;
        this.authorities = authorities;
        this.jdk = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private void client(X509Certificate leaf, Rule rule) throws CertificateException {
        check(leaf, rule);
        var wanted = config.clients().name();
        if (!wanted.isEmpty() && !new CertificateText(leaf).commonName().equals(wanted))
            throw refused(leaf, "lacks the common name " + wanted);
    }

    private void server(X509Certificate leaf, Rule rule) throws CertificateException {
        if (config.servers().certificate()) check(leaf, rule);
    }

    private void check(X509Certificate leaf, Rule rule) throws CertificateException {
        // the JDK does not look at the dates of a certificate that is its own authority
        var untimely = new CertificateText(leaf).untimely(Instant.now());
        if (untimely.isPresent()) throw refused(leaf, untimely.get());
        try {
            rule.check();
        } catch (CertificateException e) {
            var trusted = config.authorities().map(Path::toString).orElse("the public authorities");
            throw refused(
                    leaf,
                    switch (e.getCause()) {
                        case CertPathBuilderException _ -> "has no valid chain to " + trusted;
                        case CertPathValidatorException why ->
                            "has no valid chain to " + trusted + ": " + why.getMessage();
                        case null, default -> "does not fit: " + e.getMessage();
                    });
        }
    }

    private static CertificateException refused(X509Certificate leaf, String why) {
        return new CertificateException("the certificate " + new CertificateText(leaf) + " " + why);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        client(chain[0], () -> jdk.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        client(chain[0], () -> jdk.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        client(chain[0], () -> jdk.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        server(chain[0], () -> jdk.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        server(chain[0], () -> jdk.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        server(chain[0], () -> jdk.checkServerTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.toArray(X509Certificate[]::new);
    }
}
