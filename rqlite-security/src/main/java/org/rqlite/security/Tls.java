// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.lang.System.Logger.Level;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// TLS 1.2 and 1.3 of one port, by files that may be renewed. Any thread.
///
/// Each state of the files has a context of its own, so no session is resumed under authorities that have changed.
/// Connections that are open stay as they are.
public final class Tls {
    /// The first byte of a client that speaks it (RFC 8446, 5.1).
    public static final int HANDSHAKE = 22;

    private static final System.Logger LOG = System.getLogger(Tls.class.getName());
    private static final int SESSIONS_MAX = 1024; // (I10)
    private static final int REASON_MAX = 500; // a stranger chooses part of it
    private static final int TOLD_MAX = 8;
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    private final String port;
    private final TlsConfig config;
    private final Reloaded<State> files;
    private final LongAdder refusals = new LongAdder();
    private final Map<String, Long> told = new HashMap<>(); // guarded by itself: when each reason was logged

    private record State(SSLContext context, List<X509Certificate> chain, List<X509Certificate> authorities) {}

    private Tls(String port, TlsConfig config, Reloaded<State> files) {
        this.port = port;
        this.config = config;
        this.files = files;
    }

    /// Reads the files.
    ///
    /// @param port `http`, `node` or `otlp`, as its flags begin
    /// @throws SecurityFileException if one cannot be used, or the key is not the certificate's
    public static Tls read(String port, TlsConfig config) {
        var own = config.own().stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key()));
        var paths = Stream.concat(own, config.authorities().stream()).toList();
        return new Tls(port, config, Reloaded.read(port + " certificates", paths, new StateParser(config)));
    }

    /// `http`, `node` or `otlp`.
    public String port() {
        return port;
    }

    /// As given.
    public TlsConfig config() {
        return config;
    }

    /// What is to be looked at for changes.
    public Reloaded<?> files() {
        return files;
    }

    /// For the next connection; to be asked for again each time.
    public SSLContext context() {
        return files.get().context();
    }

    /// What this node presents now, its own certificate first.
    public List<X509Certificate> chain() {
        return files.get().chain();
    }

    /// What the file of authorities holds now; none without a file.
    public List<X509Certificate> authorities() {
        return files.get().authorities();
    }

    /// For a connection that was accepted.
    ///
    /// @param protocols offered by ALPN, the best first
    public SSLParameters accepting(String... protocols) {
        var parameters = parameters(protocols);
        parameters.setNeedClientAuth(config.clients().certificate());
        return parameters;
    }

    /// For a connection to a node, made under its [#serverName].
    ///
    /// @param protocols asked for by ALPN
    public SSLParameters dialing(String... protocols) {
        var parameters = parameters(protocols);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }

    /// The name that the certificate of the node at a host must have.
    public String serverName(String host) {
        return config.servers().name().isEmpty() ? host : config.servers().name();
    }

    /// Counts a connection that was not let in. The log tells each reason once a minute, and eight at most.
    public void refused(SocketAddress from, String why) {
        refusals.increment();
        var reason = why.substring(0, Math.min(why.length(), REASON_MAX));
        var now = System.nanoTime();
        synchronized (told) {
            told.values().removeIf(then -> now - then > QUIET_NANOS);
            if (told.size() >= TOLD_MAX || told.putIfAbsent(reason, now) != null) return;
        }
        LOG.log(Level.WARNING, "TLS handshake failed port=%s from=%s: %s".formatted(port, from, reason));
    }

    /// How many connections were not let in.
    public long refusals() {
        return refusals.sum();
    }

    private SSLParameters parameters(String... protocols) {
        // forward secrecy and authenticated encryption, as HTTP/2 demands (RFC 9113, 9.2.2)
        var suites = Stream.of(context().getDefaultSSLParameters().getCipherSuites())
                .filter(suite ->
                        !suite.contains("_WITH_") || (suite.startsWith("TLS_ECDHE_") && !suite.contains("_CBC_")));
        var parameters = new SSLParameters(suites.toArray(String[]::new), new String[] {"TLSv1.3", "TLSv1.2"});
        parameters.setApplicationProtocols(protocols);
        return parameters;
    }

    private record StateParser(TlsConfig config) implements Reloaded.Parser<State> {
        @Override
        public State parse(Map<Path, String> texts) {
            var authorities = config.authorities()
                    .map(file -> new Pem(file, texts).certificates())
                    .orElse(List.of());
            var chain = config.own()
                    .map(pair -> new Pem(pair.certificate(), texts).certificates())
                    .orElse(List.of());
            var own = config.own().map(pair -> new OwnCertificate(chain, key(pair, chain.getFirst(), texts)));
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(
                        own.stream().toArray(KeyManager[]::new),
                        new TrustManager[] {new Trust(config, authorities)},
                        null);
                context.getServerSessionContext().setSessionCacheSize(SESSIONS_MAX);
                return new State(context, chain, authorities);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this JDK has no TLS", e);
            }
        }

        /// Tools write names between the blocks in any encoding. The blocks themselves are ASCII.
        @Override
        public String undecodable(Path file, byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }

        /// Another certificate is taken only once it is valid: the clock of its issuer may be ahead.
        @Override
        public State replace(State old, Map<Path, String> texts) {
            var state = parse(texts);
            if (state.chain().equals(old.chain())) return state;
            var untimely = new CertificateText(state.chain().getFirst()).untimely(Instant.now());
            if (untimely.isPresent())
                throw new SecurityFileException(config.own().orElseThrow().certificate(), untimely.get());
            return state;
        }

        private static PrivateKey key(TlsConfig.Pair pair, X509Certificate leaf, Map<Path, String> texts) {
            var curve = Pem.unsupportedCurve(leaf.getPublicKey());
            if (curve.isPresent()) throw new SecurityFileException(pair.certificate(), curve.get());
            return new Pem(pair.key(), texts)
                    .keyOf(leaf.getPublicKey())
                    .orElseThrow(() -> new SecurityFileException(
                            pair.key(),
                            "is not the key of the first certificate in " + pair.certificate()
                                    + ": give a certificate and key that match"));
        }
    }
}
