// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Compares the name of a server with its certificate where the JDK refuses to.
final class ServerName {
    private static final Pattern HOST = Pattern.compile("([\\w.-]*[\\w-])\\.?(:\\d+)?");
    private static final Integer DNS_NAME = 2; // RFC 5280, 4.2.1.6

    private ServerName() {}

    /// The JDK refuses an underscore before it compares names. So such a name is compared here, and the JDK is told to
    /// leave out that one check. So is a name that gRPC could not parse, which comes with its port.
    static void check(
            X509Certificate leaf,
            @Nullable SSLSession session,
            SSLParameters parameters,
            Consumer<SSLParameters> connection,
            TrustStore.Check check)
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
}
