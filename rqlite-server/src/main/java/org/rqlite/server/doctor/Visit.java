// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.rqlite.api.disco.HostPort;
import org.rqlite.formation.join.ApiLookup;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.formation.join.Located;
import org.rqlite.formation.join.PortKind;
import org.rqlite.security.Tls;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.security.Security;
import org.rqlite.store.inspect.FolderState;
import org.rqlite.store.inspect.NodeDescription;

/// Visits other nodes: their names, their ports, who is there and what time it has.
///
/// @param check in whose name
/// @param line this node's flags
/// @param security with which this node would get in at the others
record Visit(String check, CommandLine line, Security security) {
    private static final Duration SKEW_MAX = Duration.ofSeconds(2);
    private static final Duration CARD_MAX = Duration.ofSeconds(10);
    private static final int AT_ONCE = 64;
    private static final int ALL_SECONDS_MAX = 20;

    /// Looks at several, side by side.
    List<Finding> look(List<JoinTarget> targets) throws InterruptedException {
        // platform threads: a resolver blocks in native code, and none is waited for when the time is over
        var executor = Executors.newFixedThreadPool(
                AT_ONCE, Thread.ofPlatform().daemon().name("visit-", 0).factory());
        try {
            var looks = executor.invokeAll(
                    targets.stream()
                            .map(target -> (Callable<List<Finding>>) () -> look(target))
                            .toList(),
                    ALL_SECONDS_MAX,
                    TimeUnit.SECONDS);
            var findings = new ArrayList<Finding>();
            for (var i = 0; i < looks.size(); i++) findings.addAll(result(targets.get(i), looks.get(i)));
            return findings;
        } finally {
            executor.shutdownNow();
        }
    }

    private List<Finding> result(JoinTarget target, Future<List<Finding>> look) {
        return switch (look.state()) {
            case SUCCESS -> look.resultNow();
            case FAILED -> throw new IllegalStateException("visiting " + target.text(), look.exceptionNow());
            case RUNNING, CANCELLED ->
                List.of(Finding.warning(
                        check,
                        target.text() + ": no answer within " + ALL_SECONDS_MAX + " s",
                        "check this machine's DNS, and address, port and firewall"));
        };
    }

    List<Finding> look(JoinTarget target) {
        var text = target.text();
        var host = target.address().host();
        try {
            var _ = InetAddress.getAllByName(host);
        } catch (UnknownHostException _) {
            return List.of(Finding.error(
                    check, text + ": " + host + " does not resolve", "check the name and this machine's DNS"));
        }
        return switch (PortKind.at(target.address())) {
            case SILENT ->
                List.of(Finding.warning(
                        check,
                        text + ": no answer",
                        "start that node if it is not running; otherwise check the address, port and firewall"));
            case NODE ->
                target instanceof JoinTarget.Url
                        ? List.of(Finding.error(
                                check,
                                text + " is a node-to-node port, not an HTTP API",
                                "write " + target.address().text() + ", or name the HTTP port"))
                        : known(text);
            case HTTP -> api(target, false);
            case HTTPS -> api(target, true);
            case TLS -> secure(target);
            case OTHER -> List.of(Finding.error(check, text + " is not a port of a node", "check host and port"));
        };
    }

    private List<Finding> secure(JoinTarget target) {
        if (target instanceof JoinTarget.Url) return api(target, true);
        if (security.peers().dialing().isPresent()) return known(target.text());
        return List.of(Finding.error(
                check,
                target.text() + " accepts only TLS, but this node connects without TLS",
                "give this node -node-cert and -node-key, and a -node-tls-mode other than allow"));
    }

    private List<Finding> known(String address) {
        try {
            var card = NodeDescription.ask(address, CARD_MAX, security.peers());
            var findings = new ArrayList<>(met(address, of(card), "the node-to-node port"));
            security.peers().tls().ifPresent(tls -> findings.add(presented(tls, address)));
            return findings;
        } catch (IOException e) {
            if (security.peers().dialing().isEmpty() || !(e instanceof ProtocolException))
                return List.of(stranger(address));
            return List.of(Finding.error(
                    check, String.valueOf(e.getMessage()), "compare the -node-* flags and files of both nodes"));
        }
    }

    private Finding presented(Tls tls, String address) {
        try {
            var certificate = Handshake.with(tls, HostPort.parse(address).orElseThrow());
            return Finding.ok(check, "%s presents %s, until %s".formatted(address, certificate, certificate.expiry()));
        } catch (IOException e) {
            return Finding.warning(
                    check,
                    address + " fails the TLS handshake: " + e.getMessage(),
                    "fix this before you set -node-tls-mode prefer on this node");
        }
    }

    /// What a node tells at its node-to-node port; nothing if none is there.
    List<Finding> node(String address) {
        return JoinTarget.parse(address)
                .map(target -> switch (PortKind.at(target.address())) {
                    case NODE -> known(address);
                    case TLS -> secure(target);
                    case HTTP, HTTPS, OTHER, SILENT -> List.<Finding>of();
                })
                .orElse(List.of());
    }

    private ApiVisit of(NodeDescription card) {
        return new ApiVisit(
                card.nodeId(),
                card.incarnation().toString(),
                card.clusterId().map(Object::toString).orElse(""),
                ApiVisit.skew(security.client(), card.apiUrl()));
    }

    private Finding stranger(String text) {
        return Finding.warning(
                check,
                text + " answers, but does not identify itself as a node",
                "check host and port, that node's log, and that all nodes run compatible releases");
    }

    private List<Finding> api(JoinTarget target, boolean tls) {
        var text = target.text();
        var client = security.client().of(target);
        var url = new JoinTarget.Url(tls, "", target.address());
        if (tls != (target instanceof JoinTarget.Url given ? given.tls() : client.isHttps())) {
            return List.of(Finding.error(
                    check, text + (tls ? " speaks HTTPS" : " does not speak HTTPS"), "write " + url.text()));
        }
        var found = ApiVisit.of(client, url.text());
        if (found.isPresent()) return met(text, found.get(), "the HTTP API");
        // a user who may only join is told where
        return switch (new ApiLookup(client).ask(url, CARD_MAX)) {
            case Located.At at -> known(at.raftAddress());
            case Located.Mistaken(var why) -> List.of(Finding.error(check, why, ""));
            case Located.Silent(var why) -> List.of(Finding.error(check, why, "check host and port"));
        };
    }

    private List<Finding> met(String text, ApiVisit there, String port) {
        var conflict = conflict(text, there);
        if (conflict.isPresent()) return List.of(conflict.get());
        if (there.skew().abs().compareTo(SKEW_MAX) > 0) {
            return List.of(Finding.warning(
                    check,
                    "the clock of node %s at %s differs by %d s"
                            .formatted(there.nodeId(), text, there.skew().toSeconds()),
                    "run an NTP service on all machines: time functions in statements use the leader's clock"));
        }
        return List.of(Finding.ok(check, text + " is " + port + " of node " + there.nodeId()));
    }

    private Optional<Finding> conflict(String text, ApiVisit there) {
        var folder = Path.of(line.dataFolder());
        var own = Files.isDirectory(folder) ? state(folder).node() : Optional.<FolderState.Node>empty();
        var id = own.map(FolderState.Node::nodeId).orElse(line.word("node-id"));
        var incarnation = own.map(node -> node.incarnation().toString()).orElse("");
        if (there.nodeId().equals(id) && !there.incarnation().equals(incarnation)) {
            return Optional.of(Finding.error(
                    check,
                    "the node at " + text + " has this node's id, " + id + ", but a different data directory",
                    "give each node an id of its own; if this node replaces that one, stop that one first"));
        }
        var cluster =
                own.flatMap(FolderState.Node::clusterId).map(Object::toString).orElse("");
        if (!cluster.isEmpty() && !there.cluster().isEmpty() && !cluster.equals(there.cluster())) {
            return Optional.of(Finding.error(
                    check,
                    "the node at %s belongs to cluster %s, but this node's data directory belongs to %s"
                            .formatted(text, there.cluster(), cluster),
                    "list nodes of this node's own cluster; to move this node, give it an empty data directory"));
        }
        return Optional.empty();
    }

    private static FolderState state(Path folder) {
        try {
            return FolderState.read(folder);
        } catch (IOException _) { // said elsewhere
            return FolderState.UNKNOWN;
        }
    }
}
