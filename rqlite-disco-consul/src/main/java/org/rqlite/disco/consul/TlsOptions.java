// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.rqlite.api.disco.DiscoveryConfigException;
import org.rqlite.api.net.TrustStore;

/// Certificates and keys, made ready for Vert.x before the first connection.
///
/// Left to Vert.x, that would be done within the first call, and take up to half a second of its three: the key goes
/// through an encrypted store several times. And a file that is no certificate would fail each call, not the start.
final class TlsOptions {
    private TlsOptions() {}

    /// Turns TLS on. Blocks while the key is made ready.
    ///
    /// @throws DiscoveryConfigException if there is no certificate or key in what was given
    static void set(HttpClientOptions options, Tls tls, Vertx vertx) {
        options.setSsl(true).setVerifyHost(tls.verified()).setTrustAll(!tls.verified());
        if (!tls.authorities().isEmpty()) {
            var given = (X509TrustManager) trusted(tls.authorities(), vertx).getTrustManagers()[0];
            options.setTrustOptions(TrustOptions.wrap(
                    TrustStore.of(List.of(given.getAcceptedIssuers()), "the CA certificates of tls_config")));
        } else if (tls.verified()) {
            options.setTrustOptions(TrustOptions.wrap(TrustStore.ofMachine()));
        }
        tls.client().ifPresent(client -> options.setKeyCertOptions(KeyCertOptions.wrap(shown(client, vertx))));
    }

    private static TrustManagerFactory trusted(List<Buffer> authorities, Vertx vertx) {
        var pem = new PemTrustOptions();
        authorities.forEach(pem::addCertValue);
        return ready(
                () -> pem.getTrustManagerFactory(vertx),
                "the CA certificates in tls_config are not valid PEM certificates");
    }

    private static KeyManagerFactory shown(Tls.ClientCertificate client, Vertx vertx) {
        var pem = new PemKeyCertOptions().addCertValue(client.certificate()).addKeyValue(client.key());
        return ready(
                () -> pem.getKeyManagerFactory(vertx),
                "the client certificate and key in tls_config are not a valid PEM certificate and key");
    }

    private static <T> T ready(Callable<T> pem, String fault) {
        try {
            return pem.call();
        } catch (Exception e) { // Vert.x declares nothing narrower
            throw new DiscoveryConfigException(fault + ": " + e);
        }
    }
}
