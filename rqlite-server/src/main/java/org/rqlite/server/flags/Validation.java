// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.security.TlsMode;

/// Whether flags make sense together, in rqlite's order and words. rqlite tells the first problem; here all are told.
public final class Validation {
    private static final Set<String> KEY_MODES = Set.of("consul-kv", "etcd-kv");
    private static final Set<String> DNS_MODES = Set.of("dns", "dns-srv");

    // in the order in which rqlite 7 looks at them; v10 no longer does and fails later with less to say
    private static final List<String> FILES = List.of(
            "auth",
            "auto-backup",
            "auto-restore",
            "http-ca-cert",
            "http-cert",
            "http-key",
            "join-password-file",
            "node-ca-cert",
            "node-cert",
            "node-key",
            "otlp-ca-cert",
            "otlp-cert",
            "otlp-key");

    private static final int FOUNDERS_MAX = 1000;
    private static final int ATTEMPTS_MAX = 1_000_000;
    private static final int QUEUED_MAX = 1_000_000;

    private final CommandLine line;
    private final Set<String> pluginModes;
    private final List<String> problems = new ArrayList<>();

    private Validation(CommandLine line, Set<String> pluginModes) {
        this.line = line;
        this.pluginModes = pluginModes;
    }

    /// Checks a command line.
    ///
    /// @param line to check
    /// @param pluginModes the discovery modes that plugins offer
    /// @return each problem as rqlite words it; empty if there is none
    public static List<String> problems(CommandLine line, Set<String> pluginModes) {
        var validation = new Validation(line, pluginModes);
        validation.reaping();
        validation.dataFolder();
        validation.files();
        validation.certificates();
        validation.addresses();
        validation.joining();
        validation.sourceAddress();
        validation.otlp();
        validation.discovery();
        validation.ours();
        return validation.problems.stream().map(GoText::oneLine).toList();
    }

    private void reaping() {
        for (var name : List.of("raft-reap-node-timeout", "raft-reap-read-only-node-timeout")) {
            var given = line.given().contains(name);
            check(given && !line.span(name).isPositive(), "-" + name + " must be greater than 0");
        }
        check(
                !line.word("on-disk-path").isEmpty() && !line.toggle("on-disk"),
                "-on-disk-path is set, but -on-disk is not");
    }

    private void sourceAddress() {
        var ip = line.word("join-source-ip");
        if (ip.isEmpty()) return;
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(ip), 0));
        } catch (IllegalArgumentException _) {
            problems.add("-join-source-ip must be an IP address without a port: " + ip);
        } catch (IOException _) {
            problems.add("-join-source-ip must be an address of this machine: " + ip);
        }
    }

    private void dataFolder() {
        var folder = line.dataFolder();
        if (folder.isEmpty()) {
            problems.add("data directory path is required");
            return;
        }
        try {
            var path = Path.of(folder);
            check(
                    Files.exists(path) && !Files.isDirectory(path),
                    folder + " is not a directory: a database file is loaded into a running node, by POST /db/load");
        } catch (InvalidPathException e) {
            problems.add("failed to determine absolute data path: " + e.getMessage());
        }
    }

    private void files() {
        for (var name : FILES) {
            var path = line.word(name);
            check(!path.isEmpty() && !exists(path), path + " does not exist");
        }
        for (var path : line.entries("extensions-path")) check(!exists(path), "extension path does not exist: " + path);
    }

    private void certificates() {
        pair("http-cert", "http-key");
        pair("node-cert", "node-key");
        for (var side : List.of("http", "node")) {
            var nameGiven = !line.word(side + "-verify-common-name").isEmpty();
            check(
                    nameGiven && !line.toggle(side + "-verify-client"),
                    "-" + side + "-verify-common-name requires -" + side + "-verify-client");
            // who asks for it would believe in a lock that is not there
            requires(line.toggle(side + "-verify-client"), side + "-verify-client", side + "-cert");
        }
        requires(!line.word("node-ca-cert").isEmpty(), "node-ca-cert", "node-cert");
        requires(line.given().contains("node-tls-mode"), "node-tls-mode", "node-cert");
        requires(!line.word("join-password-file").isEmpty(), "join-password-file", "join-as");
        check(
                TlsMode.of(line.word("node-tls-mode")).isEmpty(),
                "-node-tls-mode must be one of allow, prefer, or require");
    }

    private void addresses() {
        var http = Addresses.plain(line.word("http-addr"));
        var httpAdvertised = Addresses.httpAdvertised(line);
        var raft = Addresses.plain(line.word("raft-addr"));
        var raftAdvertised = Addresses.raftAdvertised(line);

        check(raft.equals(http), "HTTP and Raft addresses must differ");
        var protocol = startsWithHttp(http) || startsWithHttp(httpAdvertised);
        check(protocol, "HTTP options should not include protocol (http:// or https://)");
        if (!protocol) {
            address(http, "HTTP bind address not valid", "HTTP bind address not valid", _ -> true);
            if (!httpAdvertised.equals(http)) {
                var text = "HTTP advertised HTTP address not valid";
                address(httpAdvertised, text, text, _ -> true);
            }
            routable(httpAdvertised, "HTTP", "http");
        }
        address(raft, "raft bind address not valid", "raft bind port not valid", port -> port > 0);
        if (!raftAdvertised.equals(raft)) {
            address(
                    raftAdvertised,
                    "raft advertised address not valid",
                    "raft advertised port is not valid",
                    port -> port > 0);
        }
        routable(raftAdvertised, "Raft", "raft");
        check(
                raftAdvertised.equals(httpAdvertised) && !raft.equals(http),
                "advertised HTTP and Raft addresses must differ");
    }

    private void joining() {
        var founders = line.whole("bootstrap-expect");
        var join = line.entries("join");
        check(founders > 0 && line.toggle("raft-non-voter"), "bootstrapping only applicable to voting nodes");
        var invalid =
                join.stream().filter(entry -> JoinTarget.parse(entry).isEmpty()).toList();
        if (line.word("join").contains("@")) { // any of them may be part of a password
            check(
                    !invalid.isEmpty(),
                    LaunchCommand.withoutUsers(line.word("join"))
                            + " holds an invalid join address: write http://user:password@host:port,"
                            + " with any comma in the password as %2C");
        } else {
            invalid.forEach(entry -> problems.add(entry + " is an invalid join address" + cure(entry)));
        }
        if (!join.isEmpty() && founders == 0) {
            var own = Addresses.own(line);
            var self = join.stream()
                    .flatMap(entry -> JoinTarget.parse(entry).stream())
                    .anyMatch(target -> own.contains(target.address().text()));
            check(self, "node cannot join with itself unless bootstrapping");
            check(!line.word("auto-restore").isEmpty(), "auto-restoring cannot be used when joining a cluster");
        }
        var mode = line.word("disco-mode");
        check(!join.isEmpty() && !mode.isEmpty(), "disco mode cannot be used when also explicitly joining a cluster");
        check(
                !line.word("cdc-config").isEmpty() && line.toggle("raft-non-voter"),
                "CDC cannot be enabled on non-voting nodes");
        for (var name : List.of("auto-vacuum-int", "auto-optimize-int", "changes-keep"))
            check(line.span(name).isNegative(), "-" + name + " must not be negative");
        check(line.whole("changes-max-size") < 1 << 20, "-changes-max-size must be at least 1048576 bytes");
    }

    private void otlp() {
        pair("otlp-cert", "otlp-key");
        var endpoint = line.word("otlp-endpoint");
        var verification = line.toggle("otlp-no-verify")
                || !line.word("otlp-ca-cert").isEmpty()
                || !line.word("otlp-cert").isEmpty()
                || !line.word("otlp-key").isEmpty();
        if (endpoint.isEmpty()) {
            check(verification || line.toggle("otlp-insecure"), "OTLP options require -otlp-endpoint");
            return;
        }
        var scheme = endpoint.contains("://");
        check(scheme, "-otlp-endpoint must not include a protocol scheme");
        var address = ListenAddress.parse(endpoint).filter(parsed -> parsed.port() > 0);
        check(!scheme && address.isEmpty(), "-otlp-endpoint is not a valid address");
        check(!line.span("otlp-interval").isPositive(), "-otlp-interval must be greater than zero");
        check(
                line.toggle("otlp-insecure") && verification,
                "-otlp-insecure cannot be used with other OTLP TLS options");
    }

    private void discovery() {
        var mode = line.word("disco-mode");
        if (mode.isEmpty()) return;
        var founders = line.whole("bootstrap-expect");
        if (KEY_MODES.contains(mode)) {
            check(founders > 0, "bootstrapping not applicable when using " + mode);
        } else if (DNS_MODES.contains(mode)) {
            check(
                    founders == 0 && !line.toggle("raft-non-voter"),
                    "bootstrap-expect value required when using " + mode + " with a voting node");
        } else if (!pluginModes.contains(mode)) {
            var others = pluginModes.stream()
                    .filter(other -> !KEY_MODES.contains(other) && !DNS_MODES.contains(other))
                    .sorted()
                    .toList();
            problems.add("disco mode must be one of consul-kv, etcd-kv, dns, or dns-srv"
                    + (others.isEmpty() ? "" : ", or of the plugins' " + String.join(", ", others)));
        }
    }

    private void ours() {
        var format = line.word("log-format");
        check(!format.equals("line") && !format.equals("json"), "log format must be one of line, or json");
        var id = line.word("node-id");
        check(id.length() > 255 || (id.isBlank() && !id.isEmpty()), "-node-id must have 1 to 255 characters");
        // an address is the id of a node that is given none
        for (var name : List.of("node-id", "raft-addr", "raft-adv-addr", "http-addr", "http-adv-addr")) {
            check(
                    line.word(name).chars().anyMatch(Character::isISOControl),
                    "-" + name + " must not contain a line break or another control character");
        }
        var origin = line.word("http-allow-origin");
        check(!origin.chars().allMatch(c -> c >= ' ' && c <= '~'), "-http-allow-origin must be printable ASCII");
        check(line.whole("bootstrap-expect") < 0, "-bootstrap-expect must not be negative");
        check(line.whole("bootstrap-expect") > FOUNDERS_MAX, "-bootstrap-expect must be at most " + FOUNDERS_MAX);
        var attempts = line.whole("join-attempts");
        check(attempts < 1 || attempts > ATTEMPTS_MAX, "-join-attempts must be 1 to " + ATTEMPTS_MAX);
        check(line.span("join-interval").isNegative(), "-join-interval must not be negative");
        for (var name : List.of("write-queue-capacity", "write-queue-batch-size")) {
            check(line.whole(name) < 1 || line.whole(name) > QUEUED_MAX, "-" + name + " must be 1 to " + QUEUED_MAX);
        }
        check(line.span("write-queue-timeout").isNegative(), "-write-queue-timeout must not be negative");
        check(line.span("db-slow-threshold").isNegative(), "-db-slow-threshold must not be negative");
        check(line.whole("db-max-ro-conns") < 0, "-db-max-ro-conns must not be negative");
        for (var name : List.of(
                "raft-apply-timeout",
                "db-write-budget",
                "bootstrap-expect-timeout",
                "cluster-connect-timeout",
                "tx-silence",
                "tx-hold",
                "tx-idle")) {
            check(!line.span(name).isPositive(), "-" + name + " must be greater than 0");
        }
    }

    private void address(String text, String notAddress, String notPort, Predicate<Integer> fits) {
        var port = ListenAddress.parse(text).map(ListenAddress::port);
        if (ListenAddress.hostOf(text).isEmpty()) problems.add(notAddress + cure(text));
        else check(port.filter(fits).isEmpty(), notPort);
    }

    /// What rqlite does not say: the usual mistakes with IPv6.
    private static String cure(String address) {
        var host = address.replaceFirst("(?i)^https?://", "");
        return host.indexOf(':') == host.lastIndexOf(':') || host.indexOf('/') >= 0
                ? ""
                : ": write an IPv6 address in brackets, followed by the port, as in [fd00::11]:4002";
    }

    private void routable(String advertised, String name, String flag) {
        ListenAddress.parse(advertised)
                .filter(ListenAddress::isUnspecified)
                .ifPresent(address -> problems.add(
                        "advertised %s address is not routable (%s), specify it via -%s-addr or -%s-adv-addr"
                                .formatted(name, address.host(), flag, flag)));
    }

    private void requires(boolean given, String flag, String other) {
        check(given && line.word(other).isEmpty(), "-" + flag + " requires -" + other);
    }

    private void pair(String one, String other) {
        check(
                line.word(one).isEmpty() != line.word(other).isEmpty(),
                "either both -" + one + " and -" + other + " must be set, or neither");
    }

    private void check(boolean wrong, String problem) {
        if (wrong) problems.add(problem);
    }

    private static boolean startsWithHttp(String address) {
        return address.matches("(?is)https?://.*"); // a host may be called http_api
    }

    private static boolean exists(String path) {
        try {
            return Files.exists(Path.of(path));
        } catch (InvalidPathException _) {
            return false;
        }
    }
}
