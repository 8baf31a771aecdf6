// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import org.rqlite.api.net.TrustStore;
import org.rqlite.security.Credentials;
import org.rqlite.security.Tls;

/// Asks the HTTP API of another node, with this node's certificates and user.
///
/// `HttpURLConnection` does it: a few short GETs, and the JDK's other client is a module more and slow to wake up.
///
/// @param tls by the `-http-*` flags; empty for the authorities of this machine
/// @param user as which this node joins
public record ApiClient(Optional<Tls> tls, Supplier<Credentials> user) {
    /// Of a node without users and TLS.
    public static final ApiClient PLAIN = new ApiClient(Optional.empty(), () -> Credentials.ANONYMOUS);

    /// Whether this node serves HTTPS, and so expects it of others.
    public boolean isHttps() {
        return tls.flatMap(port -> port.config().own()).isPresent();
    }

    /// The same with the user of a target's URL, if it has one.
    public ApiClient of(JoinTarget target) {
        return target.credentials().map(own -> new ApiClient(tls, () -> own)).orElse(this);
    }

    /// Prepares a GET, which the caller disconnects.
    ///
    /// @param timeout longest wait for the connection, and again for the answer
    public HttpURLConnection open(String url, Duration timeout) throws IOException {
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        var millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        if (connection instanceof HttpsURLConnection secure)
            secure.setSSLSocketFactory(tls.map(own -> own.context().getSocketFactory())
                    .orElseGet(() -> TrustStore.ofMachine().sockets()));
        var credentials = user.get();
        if (!credentials.isAnonymous()) connection.setRequestProperty("Authorization", credentials.header());
        return connection;
    }
}
