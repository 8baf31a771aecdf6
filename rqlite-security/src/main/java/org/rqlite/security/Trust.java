// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.rqlite.api.net.TrustStore;

/// Judges the other side's certificate: by [TrustStore], then by the flags. A refusal says what was presented.
final class Trust extends X509ExtendedTrustManager {
    private final TlsConfig config;
    private final List<X509Certificate> authorities;
    private final X509ExtendedTrustManager jdk;

    private interface Rule {
        void check() throws CertificateException;
    }

    /// @param authorities none for those of this machine
    Trust(TlsConfig config, List<X509Certificate> authorities) {
        this.config = config;
        this.authorities = authorities;
        this.jdk = authorities.isEmpty() ? TrustStore.ofMachine() : TrustStore.of(authorities, "the CA file");
    }

    private void client(X509Certificate[] chain, Rule rule) throws CertificateException {
        check(chain, rule);
        var wanted = config.clients().name();
        if (!wanted.isEmpty() && !new CertificateText(chain[0]).commonName().equals(wanted))
            throw refused(chain[0], "lacks the common name " + wanted);
    }

    private void server(X509Certificate[] chain, Rule rule) throws CertificateException {
        if (config.servers().certificate()) check(chain, rule);
    }

    private void check(X509Certificate[] chain, Rule rule) throws CertificateException {
        var leaf = chain[0];
        // the JDK does not look at the dates of a certificate that is its own authority
        var untimely = new CertificateText(leaf).untimely(Instant.now());
        if (untimely.isPresent()) throw refused(leaf, untimely.get());
        try {
            rule.check();
        } catch (CertificateException e) {
            var trusted = config.authorities().map(Path::toString).orElse("the authorities that this machine trusts");
            throw refused(
                    leaf,
                    switch (e.getCause()) {
                        case CertPathBuilderException _ -> "has no valid chain to " + trusted + curve(chain);
                        case CertPathValidatorException why ->
                            "has no valid chain to " + trusted + ": " + why.getMessage() + curve(chain);
                        case null, default -> "does not fit: " + e.getMessage();
                    });
        }
    }

    /// The JDK says only that a signature is wrong if it does not know the curve of the issuer's key.
    private String curve(X509Certificate[] chain) {
        var issuers =
                Stream.of(chain).map(X509Certificate::getIssuerX500Principal).toList();
        return Stream.concat(Stream.of(chain), authorities.stream())
                .filter(issuer -> issuers.contains(issuer.getSubjectX500Principal()))
                .flatMap(issuer -> Pem.unsupportedCurve(issuer.getPublicKey())
                        .map(fault -> "; " + issuer.getSubjectX500Principal() + " " + fault)
                        .stream())
                .findFirst()
                .orElse("");
    }

    private static CertificateException refused(X509Certificate leaf, String why) {
        return new CertificateException("the certificate " + new CertificateText(leaf) + " " + why);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        client(chain, () -> jdk.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        client(chain, () -> jdk.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        client(chain, () -> jdk.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        server(chain, () -> jdk.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        server(chain, () -> jdk.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        server(chain, () -> jdk.checkServerTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.toArray(X509Certificate[]::new);
    }
}
