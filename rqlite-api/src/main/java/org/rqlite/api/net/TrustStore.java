// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Checks certificates by the JDK's rules against a fixed set of certificate authorities. A refusal names the issuer
/// that is not trusted, and where the authorities came from. Any thread may use it.
///
/// As in Go, two things are accepted that the JDK would refuse: a host name with an underscore, and any `keyUsage` or
/// `nsCertType` in the first certificate.
public final class TrustStore extends X509ExtendedTrustManager {
    private static final String PROPERTY = "javax.net.ssl.trustStore";
    // those of Go's crypto/x509
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");
    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----([^-]*)-----END");
    private static final int FILE_BYTES_MAX = 16 << 20;

    private final X509ExtendedTrustManager jdk;
    private final String source;

    interface Check {
        void run() throws CertificateException;
    }

    private TrustStore(X509ExtendedTrustManager jdk, String source) {
        this.jdk = jdk;
        this.source = source;
    }

    /// Trusts the given authorities and no others.
    ///
    /// @param authorities none to trust nobody
    /// @param source says in a refusal where they came from, such as `tls_config`
    /// @return for any number of connections
    public static TrustStore of(Collection<X509Certificate> authorities, String source) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (var authority : authorities) store.setCertificateEntry("authority-" + store.size(), authority);
            return new TrustStore(manager(store), source);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK has no key store", e);
        }
    }

    /// Trusts the authorities in a PEM file and no others.
    ///
    /// @param file may hold other text as well
    /// @return for any number of connections
    /// @throws IllegalArgumentException if no certificate can be read from it
    public static TrustStore ofFile(Path file) {
        var authorities = read(List.of(file.toFile()));
        if (authorities.isEmpty()) throw new IllegalArgumentException(file + " holds no certificate");
        return of(authorities, file.toString());
    }

    /// Reads the authorities that this machine trusts now, as [#ofMachine(Map, String)] does for this process.
    ///
    /// @return for any number of connections
    public static TrustStore ofMachine() {
        return ofMachine(System.getenv(), "");
    }

    /// Reads the authorities that this machine trusts now, from where Go reads them.
    ///
    /// `SSL_CERT_FILE` replaces the bundle of the system, and `SSL_CERT_DIR` its directories. Without either, the
    /// authorities of an installed JDK count as well. The property `javax.net.ssl.trustStore` replaces everything.
    ///
    /// @param environment the variables of a process
    /// @param bundleVariable if this variable is set, only the file that it names counts; `""` for none
    /// @return for any number of connections
    public static TrustStore ofMachine(Map<String, String> environment, String bundleVariable) {
        if (System.getProperty(PROPERTY) != null) return new TrustStore(manager(null), "the file of " + PROPERTY);
        var bundle = environment.getOrDefault(bundleVariable, "");
        if (!bundle.isEmpty()) return of(read(List.of(new File(bundle))), described(bundleVariable, bundle));
        var file = environment.getOrDefault("SSL_CERT_FILE", "");
        var directories = environment.getOrDefault("SSL_CERT_DIR", "");
        var files = new ArrayList<File>();
        (file.isEmpty() ? BUNDLES : List.of(file))
                .stream().map(File::new).filter(File::canRead).findFirst().ifPresent(files::add);
        for (var directory : (directories.isEmpty() ? DIRECTORIES : directories).split(":", -1)) {
            var entries = new File(directory).listFiles();
            if (entries != null) files.addAll(List.of(entries));
        }
        var authorities = read(files);
        if (file.isEmpty() && directories.isEmpty())
            authorities.addAll(List.of(manager(null).getAcceptedIssuers()));
        var source = file.isEmpty() ? "this machine's trust store or SSL_CERT_FILE" : described("SSL_CERT_FILE", file);
        return of(authorities, directories.isEmpty() ? source : source + " or SSL_CERT_DIR=" + directories);
    }

    private static String described(String variable, String file) {
        return variable + "=" + file + (new File(file).isFile() && new File(file).canRead() ? "" : " (not readable)");
    }

    /// What is no certificate is passed over, as Go does: one bad entry must not take the others away.
    private static Collection<X509Certificate> read(List<File> files) {
        var blocks = new LinkedHashSet<String>(); // a system has most certificates three times
        for (var file : files) {
            if (file.isFile())
                BLOCK.matcher(text(file.toPath())).results().forEach(block -> blocks.add(block.group(1)));
        }
        return new LinkedHashSet<>(blocks.stream().flatMap(TrustStore::parsed).toList());
    }

    private static String text(Path file) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(FILE_BYTES_MAX), ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }

    private static Stream<X509Certificate> parsed(String block) {
        try {
            var encoded = new ByteArrayInputStream(Base64.getMimeDecoder().decode(block));
            return Stream.of(
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(encoded));
        } catch (CertificateException | IllegalArgumentException _) {
            return Stream.empty();
        }
    }

    /// @param store null for the JDK's own
    private static X509ExtendedTrustManager manager(@Nullable KeyStore store) {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot read its trust store, check " + PROPERTY + ": " + e, e);
        }
    }

    /// Makes sockets that trust these authorities and present no certificate.
    ///
    /// @return a new factory; `HttpsURLConnection` reuses a connection only with the same one
    public SSLSocketFactory sockets() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        // the JDK would throw an unchecked exception
        if (jdk.getAcceptedIssuers().length == 0) throw untrusted(chain, ", where no certificate was found");
        try {
            check.run();
        } catch (CertificateException e) {
            throw e.getCause() instanceof CertPathBuilderException ? untrusted(chain, "") : e;
        }
    }

    // some clients show only the innermost cause
    private CertificateException untrusted(X509Certificate[] chain, String remark) {
        var text = "the issuer " + chain[chain.length - 1].getIssuerX500Principal()
                + " is not trusted: no valid certification path leads to " + source + remark
                + "; add the issuer's certificate there";
        return new CertificateException(text, new CertPathBuilderException(text));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(LenientLeaf.in(chain), type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        Check check = () -> check(chain, () -> jdk.checkServerTrusted(LenientLeaf.in(chain), type, socket));
        if (socket instanceof SSLSocket tls)
            ServerName.check(chain[0], tls.getHandshakeSession(), tls.getSSLParameters(), tls::setSSLParameters, check);
        else check.run();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        Check check = () -> check(chain, () -> jdk.checkServerTrusted(LenientLeaf.in(chain), type, engine));
        ServerName.check(
                chain[0], engine.getHandshakeSession(), engine.getSSLParameters(), engine::setSSLParameters, check);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(LenientLeaf.in(chain), type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(LenientLeaf.in(chain), type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(LenientLeaf.in(chain), type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
