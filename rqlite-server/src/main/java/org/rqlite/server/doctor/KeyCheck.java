// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.formation.join.PortKind;
import org.rqlite.formation.registry.RegistryCheckup;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.security.Security;
import org.rqlite.store.inspect.FolderState;

/// The two keys of a cluster: whether they can be read, fit this node, and name a leader that leads; and whether its
/// members fit this node.
///
/// @param check in whose name
/// @param line the flags
/// @param security with which this node would get in at the others
record KeyCheck(String check, CommandLine line, Security security) {
    List<Finding> look(RegistryCheckup registry) throws InterruptedException {
        var findings = new ArrayList<Finding>();
        var keys = registry.read();
        switch (keys.cluster()) {
            case RegistryCheckup.Cluster.Absent _ ->
                findings.add(
                        keys.leader() instanceof RegistryCheckup.Leader.Absent
                                ? Finding.ok(check, "no cluster is registered at " + registry.root())
                                : Finding.warning(
                                        check,
                                        "the key " + registry.root()
                                                + "/cluster is missing, but a leader is registered",
                                        "start a node of that cluster, which restores the key; if none"
                                                + " is left, delete the key "
                                                + registry.root() + "/leader"));
            case RegistryCheckup.Cluster.Rubbish _ ->
                findings.add(Finding.error(
                        check,
                        "the key " + registry.root() + "/cluster does not hold a valid cluster entry",
                        "delete it, or choose another -disco-key if another application uses it"));
            case RegistryCheckup.Cluster.Founding(var founder) ->
                findings.add(Finding.ok(check, "node " + founder + " is founding the cluster of " + registry.root()));
            case RegistryCheckup.Cluster.Formed(var id, var founder) ->
                findings.add(formed(registry, id, founder, keys));
        }
        findings.add(leader(registry, keys));
        if (keys.leader() instanceof RegistryCheckup.Leader.At at) findings.addAll(met(at));
        return findings;
    }

    /// Who the leader and the other members are, as they say themselves: id, cluster, clock.
    private List<Finding> met(RegistryCheckup.Leader.At leader) throws InterruptedException {
        var visit = new Visit(check, line, security);
        var findings = new ArrayList<Finding>();
        if (!others(List.of(leader.raftAddress())).isEmpty()) findings.addAll(visit.node(leader.raftAddress()));
        var members =
                leader.apiUrl().isEmpty() ? List.<String>of() : ApiVisit.members(security.client(), leader.apiUrl());
        var rest = members.stream()
                .filter(address -> !address.equals(leader.raftAddress()))
                .toList();
        findings.addAll(visit.look(others(rest)));
        return findings;
    }

    private List<JoinTarget> others(List<String> addresses) {
        return Targets.others(line, Targets.parsed(addresses));
    }

    private Finding formed(RegistryCheckup registry, UUID id, String founder, RegistryCheckup.Found keys) {
        var own = own();
        if (own.isPresent() && !own.get().equals(id)) {
            return Finding.error(
                    check,
                    "%s belongs to cluster %s, but this node's data directory belongs to %s"
                            .formatted(registry.root(), id, own.get()),
                    "give this node the -disco-key of its own cluster, or an empty data directory");
        }
        if (own.isEmpty() && keys.leader() instanceof RegistryCheckup.Leader.Absent) {
            return Finding.warning(
                    check,
                    "cluster %s of %s, founded by node %s, has no leader".formatted(id, registry.root(), founder),
                    "start its nodes; if it is gone for good: rqlited doctor -forget-cluster " + id
                            + " with the same -disco flags");
        }
        return Finding.ok(check, registry.root() + " belongs to cluster " + id);
    }

    private Finding leader(RegistryCheckup registry, RegistryCheckup.Found keys) {
        return switch (keys.leader()) {
            case RegistryCheckup.Leader.Absent _ -> Finding.ok(check, "no leader is registered at " + registry.root());
            case RegistryCheckup.Leader.Rubbish _ ->
                Finding.error(
                        check,
                        "the key " + registry.root() + "/leader does not hold a valid address",
                        "a running leader rewrites the key within seconds; if there is no cluster, delete the key");
            case RegistryCheckup.Leader.At leader -> leader(leader);
        };
    }

    private Finding leader(RegistryCheckup.Leader.At key) {
        var id = key.id();
        var address = key.address();
        var leads =
                key.apiUrl().isEmpty() ? Optional.<String>empty() : ApiVisit.leaderId(security.client(), key.apiUrl());
        if (leads.isPresent()) {
            return leads.get().equals(id)
                    ? Finding.ok(check, "node " + id + " at " + address + " is the leader, as the key says")
                    : Finding.warning(
                            check,
                            "the key names node " + id + " as leader, but that node says the leader is " + leads.get(),
                            "the new leader updates the key within seconds; if it does not, see its log");
        }
        var target = JoinTarget.parse(address);
        var kind = target.map(at -> PortKind.at(at.address())).orElse(PortKind.OTHER);
        return kind == PortKind.NODE || kind == PortKind.TLS
                ? Finding.ok(check, "node " + id + " at " + address + " answers")
                : Finding.warning(
                        check,
                        "node %s, the leader according to the key, does not answer at %s".formatted(id, address),
                        "if that node is running, check the address and firewall; otherwise its key"
                                + " expires, unless rqlite wrote it or it has no lease: delete such a key if the"
                                + " cluster is gone for good");
    }

    private Optional<UUID> own() {
        var folder = Path.of(line.dataFolder());
        if (line.dataFolder().isEmpty() || !Files.isDirectory(folder)) return Optional.empty();
        try {
            return FolderState.read(folder).node().flatMap(FolderState.Node::clusterId);
        } catch (IOException _) { // said elsewhere
            return Optional.empty();
        }
    }
}
