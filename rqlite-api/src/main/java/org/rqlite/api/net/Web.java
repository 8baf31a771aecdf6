// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/// Opens HTTP connections to services outside the cluster, with the proxies and the certificate authorities of this
/// machine. A host name may have an underscore. Any thread may use it.
///
/// The JDK sends a proxy's password in `CONNECT` only if the property `jdk.http.auth.tunneling.disabledSchemes` is
/// empty before its first HTTP connection. `rqlited` sets it so.
public final class Web {
    private static final int CONNECT_MILLIS_MAX = 10_000;
    private static final int SILENCE_MILLIS_MAX = 60_000;

    private final Map<String, String> environment;
    private final String bundleVariable;
    private final AtomicReference<@Nullable SSLSocketFactory> made = new AtomicReference<>(); // at the first use of TLS
    private final Proxies proxies;
    // one for all connections, or the JDK would reuse none
    private final Authenticator login = new Authenticator() {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return proxies.login(getRequestingURL())
                    .filter(_ -> getRequestorType() == RequestorType.PROXY)
                    .orElse(null);
        }
    };

    /// Reads nothing yet.
    ///
    /// @param environment the variables of a process
    /// @param bundleVariable as for [TrustStore#ofMachine(Map, String)]
    public Web(Map<String, String> environment, String bundleVariable) {
        this.environment = Map.copyOf(environment);
        this.bundleVariable = bundleVariable;
        this.proxies = new Proxies(this.environment);
    }

    /// Uses TLS settings of its own in place of the machine's certificate authorities.
    ///
    /// @param environment the variables of a process
    /// @param sockets for HTTPS
    /// @return for any number of connections
    public static Web with(Map<String, String> environment, SSLSocketFactory sockets) {
        var web = new Web(environment, "");
        web.made.set(sockets);
        return web;
    }

    /// Prepares a request. It follows no redirect, and waits 10 seconds for the connection and a minute for each read.
    ///
    /// @param url with `http` or `https`
    /// @return not connected yet
    /// @throws IOException if the URL or the variable of its proxy cannot be used
    public HttpURLConnection open(URI url) throws IOException {
        if (!String.valueOf(url.getScheme()).matches("(?i)https?"))
            throw new IOException("the URL must begin with http:// or https://");
        var target = url.toURL();
        var proxy = proxies.of(target);
        // without a variable, the JVM's own properties count
        var connection =
                (HttpURLConnection) (proxy.isPresent() ? target.openConnection(proxy.get()) : target.openConnection());
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        connection.setReadTimeout(SILENCE_MILLIS_MAX);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        var user = proxy.filter(way -> way.type() == Proxy.Type.HTTP).flatMap(_ -> proxies.login(target));
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets());
            if (user.isPresent()) secure.setAuthenticator(login); // a header would go to the service
        } else if (user.isPresent()) { // in advance, because a body that is streamed cannot be sent again
            var text = user.get().getUserName() + ":" + new String(user.get().getPassword());
            connection.setRequestProperty(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
        }
        return connection;
    }

    private SSLSocketFactory sockets() {
        var known = made.get();
        if (known == null)
            known = TrustStore.ofMachine(environment, bundleVariable).sockets();
        made.set(known);
        return known;
    }
}
