// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.security;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.rqlite.formation.join.ApiClient;
import org.rqlite.security.ApiSecurity;
import org.rqlite.security.Authorizer;
import org.rqlite.security.PeerSecurity;
import org.rqlite.security.Reloaded;
import org.rqlite.security.SecurityFileException;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.security.TlsMode;
import org.rqlite.server.flags.CommandLine;

/// The users and certificates that a command line names, read.
///
/// @param api guards the HTTP port
/// @param peers guards the node-to-node port
/// @param client asks the HTTP APIs of other nodes
/// @param files behind these three
/// @param collector for connections to `-otlp-endpoint`; empty if there are none with TLS
public record Security(
        ApiSecurity api, PeerSecurity peers, ApiClient client, List<Reloaded<?>> files, Optional<Tls> collector) {
    /// Copies `files`.
    public Security {
        files = List.copyOf(files);
    }

    /// Neither users nor TLS.
    public static Security none() {
        return new Security(ApiSecurity.none(), PeerSecurity.none(), ApiClient.PLAIN, List.of(), Optional.empty());
    }

    /// Reads the files.
    ///
    /// @throws SecurityFlagException if one cannot be used
    public static Security read(CommandLine line, Map<String, String> environment) {
        var authorizer = reading(
                "get credential store",
                () -> path(line, "auth").map(Authorizer::read).orElseGet(Authorizer::open));
        var http = tls(line, "http", "");
        var node = tls(line, "node", line.word("node-verify-server-name"));
        var user = reading("read -join-password-file", () -> JoinUser.of(line, environment, authorizer));
        var files = new ArrayList<Reloaded<?>>();
        authorizer.file().ifPresent(files::add);
        user.file().ifPresent(files::add);
        Stream.concat(http.stream(), node.stream()).forEach(tls -> files.add(tls.files()));
        var mode = TlsMode.of(line.word("node-tls-mode")).orElse(TlsMode.REQUIRE);
        return new Security(
                new ApiSecurity(authorizer, http.filter(Security::serves)),
                new PeerSecurity(authorizer, user, node.filter(Security::serves), mode),
                new ApiClient(http, user),
                files,
                collectorTls(line));
    }

    /// All that is read again when it changes.
    List<Reloaded<?>> watched() {
        var all = new ArrayList<>(files);
        if (collector.isPresent()) all.add(collector.get().files());
        return all;
    }

    /// The TLS of each port that has it.
    public List<Tls> ports() {
        return Stream.concat(api.tls().stream(), peers.tls().stream()).toList();
    }

    /// Why strangers get in at the node-to-node port, and the cure.
    ///
    /// @return empty if they do not
    public Optional<Gap> gap() {
        if (peers.tls().isEmpty())
            return Gap.of("has no TLS", "set -node-cert, -node-key, -node-ca-cert and -node-verify-client");
        var config = peers.tls().get().config();
        if (peers.mode() != TlsMode.REQUIRE)
            return Gap.of("accepts connections without TLS", "finish the switch with -node-tls-mode require");
        if (!config.clients().certificate()) return Gap.of("asks for no certificate", "set -node-verify-client");
        if (config.authorities().isEmpty() && config.clients().name().isEmpty())
            return Gap.of("accepts any certificate signed by a public CA", "set -node-ca-cert");
        return Optional.empty();
    }

    /// What is open at the node-to-node port.
    ///
    /// @param fault a clause that follows the port
    /// @param cure what to do
    public record Gap(String fault, String cure) {
        private static Optional<Gap> of(String fault, String cure) {
            return Optional.of(new Gap(
                    fault + ": anyone who can connect to it can read and change all data",
                    cure + ", or keep it on a network that you trust"));
        }
    }

    private static boolean serves(Tls tls) {
        return tls.config().own().isPresent();
    }

    static Optional<Path> path(CommandLine line, String flag) {
        return Optional.of(line.word(flag)).filter(text -> !text.isEmpty()).map(Path::of);
    }

    private static Optional<Tls> tls(CommandLine line, String port, String serverName) {
        var config = new TlsConfig(
                pair(line, port),
                path(line, port + "-ca-cert"),
                new TlsConfig.Verify(line.toggle(port + "-verify-client"), line.word(port + "-verify-common-name")),
                new TlsConfig.Verify(!line.toggle(port + "-no-verify"), serverName));
        if (config.own().isEmpty()
                && config.authorities().isEmpty()
                && config.servers().certificate()) return Optional.empty();
        return Optional.of(reading("load " + port + " certificates", () -> Tls.read(port, config)));
    }

    private static Optional<Tls> collectorTls(CommandLine line) {
        if (line.word("otlp-endpoint").isEmpty() || line.toggle("otlp-insecure")) return Optional.empty();
        var config = new TlsConfig(
                pair(line, "otlp"),
                path(line, "otlp-ca-cert"),
                new TlsConfig.Verify(false, ""),
                new TlsConfig.Verify(!line.toggle("otlp-no-verify"), ""));
        return Optional.of(reading("start OTLP metrics reporting", () -> Tls.read("otlp", config)));
    }

    private static Optional<TlsConfig.Pair> pair(CommandLine line, String port) {
        return path(line, port + "-cert")
                .flatMap(own -> path(line, port + "-key").map(key -> new TlsConfig.Pair(own, key)));
    }

    private static <T> T reading(String what, Supplier<T> read) {
        try {
            return read.get();
        } catch (SecurityFileException e) {
            throw new SecurityFlagException("failed to " + what + ": " + e.getMessage());
        }
    }
}
