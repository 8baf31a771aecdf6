// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;

/// Makes TLS sockets from the files that the settings name. What they leave open is as in the JVM.
final class Tls {
    private static final Pattern KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
    private static final int FILE_BYTES_MAX = 4 << 20;

    private final Settings settings;
    private Setting reading = Setting.TLS; // for the message of an error

    private Tls(Settings settings) {
        this.settings = settings;
    }

    /// Reads the files, so each new connection sees renewed ones.
    static SSLSocketFactory sockets(Settings settings) throws SQLException {
        var tls = new Tls(settings);
        try {
            return tls.context().getSocketFactory();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new SQLNonTransientConnectionException(
                    "cannot use " + tls.reading.key() + "=" + settings.text(tls.reading) + ": " + e, "08001", e);
        }
    }

    private SSLContext context() throws IOException, GeneralSecurityException {
        var trusts = settings.has(Setting.CACERT) || settings.has(Setting.TRUST_STORE);
        var proves = settings.has(Setting.CLIENT_CERT) || settings.has(Setting.KEY_STORE);
        if (!trusts && !proves) return SSLContext.getDefault();
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusts ? trusted() : null);
        var context = SSLContext.getInstance("TLS");
        context.init(keys(), trust.getTrustManagers(), null);
        return context;
    }

    private KeyStore trusted() throws IOException, GeneralSecurityException {
        if (settings.has(Setting.TRUST_STORE)) return store(Setting.TRUST_STORE, Setting.TRUST_STORE_PASSWORD);
        var store = emptyStore();
        for (var certificate : certificates(Setting.CACERT))
            store.setCertificateEntry("ca" + store.size(), certificate);
        return store;
    }

    private KeyManager[] keys() throws IOException, GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        var ofJvm = new File(System.getProperty("javax.net.ssl.keyStore", ""));
        if (settings.has(Setting.KEY_STORE)) {
            var password = settings.text(Setting.KEY_STORE_PASSWORD).toCharArray();
            keys.init(store(Setting.KEY_STORE, Setting.KEY_STORE_PASSWORD), password);
        } else if (settings.has(Setting.CLIENT_CERT)) {
            var password = "memory".toCharArray();
            keys.init(fromPem(password), password);
        } else if (ofJvm.isFile()) { // only the default context reads it by itself
            var password =
                    System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
            keys.init(KeyStore.getInstance(ofJvm, password), password);
        } else {
            return new KeyManager[0];
        }
        return keys.getKeyManagers();
    }

    private KeyStore fromPem(char[] password) throws IOException, GeneralSecurityException {
        var chain = certificates(Setting.CLIENT_CERT);
        var pem = KEY.matcher(new String(read(Setting.CLIENT_KEY), StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new IOException("it has no unencrypted PKCS #8 key; convert it with openssl pkcs8 -topk8 -nocrypt");
        }
        var key = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
        var store = emptyStore();
        store.setKeyEntry("client", key, password, chain);
        return store;
    }

    private Certificate[] certificates(Setting file) throws IOException, GeneralSecurityException {
        var all = CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(read(file)));
        if (all.isEmpty()) throw new IOException("it has no certificate");
        return all.toArray(new Certificate[0]);
    }

    private KeyStore store(Setting file, Setting password) throws IOException, GeneralSecurityException {
        reading = file;
        var store = KeyStore.getInstance(
                new File(settings.text(file)),
                settings.has(password) ? settings.text(password).toCharArray() : null);
        if (store.size() == 0) throw new IOException("it is empty, or needs " + password.key());
        return store;
    }

    private byte[] read(Setting file) throws IOException {
        reading = file;
        try (var in = Files.newInputStream(Path.of(settings.text(file)))) {
            return in.readNBytes(FILE_BYTES_MAX);
        }
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
