// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.disco.testkit.DnsServer;
import org.rqlite.disco.testkit.Zone;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.fault.Family;
import org.rqlite.it.fault.NetworkNamespaces;

/// A real DNS server whose records name the nodes, each of which is a host of its own.
final class DnsMode implements Mode {
    private static final String NAME = "nodes";
    private static final int HTTP_PORT = 4001;
    private static final int NODE_PORT = 4002;

    /// What the records say.
    enum Records {
        /// Addresses; the port of the HTTP API is in the settings, as rqlite 7 has it.
        ADDRESSES_BY_HTTP,
        /// Addresses; the node-to-node port is in the settings, as later versions have it.
        ADDRESSES,
        /// A service with the node-to-node port of each.
        SERVICES,
        /// A service with the port of the HTTP API of each, as rqlite 7 has it.
        SERVICES_BY_HTTP;

        private boolean areServices() {
            return this == SERVICES || this == SERVICES_BY_HTTP;
        }
    }

    private final Records records;
    private final DnsServer.Kind kind;
    private final boolean withDead;
    private final Family family;
    private final Path folder;
    private Optional<DnsServer> server = Optional.empty();

    /// @param withDead whether the records name a host besides that does not exist
    /// @param folder for the server's files
    DnsMode(Records records, DnsServer.Kind kind, boolean withDead, Path folder) {
        this(records, kind, withDead, Family.IPV4, folder);
    }

    /// @param withDead whether the records name a host besides that does not exist
    /// @param family of the nodes and of the server
    /// @param folder for the server's files
    DnsMode(Records records, DnsServer.Kind kind, boolean withDead, Family family, Path folder) {
        this.records = records;
        this.kind = kind;
        this.withDead = withDead;
        this.family = family;
        this.folder = folder;
    }

    @Override
    public ClusterSpec spec(int size) {
        return ClusterSpec.of(size).inNamespaces(family);
    }

    @Override
    public List<String> flags(TestCluster cluster) {
        var config = switch (records) {
            case ADDRESSES_BY_HTTP -> "{\"name\":\"%s.%s\",\"port\":%d}".formatted(NAME, Zone.ORIGIN, HTTP_PORT);
            case ADDRESSES -> "{\"name\":\"%s.%s\",\"port\":%d}".formatted(NAME, Zone.ORIGIN, NODE_PORT);
            case SERVICES, SERVICES_BY_HTTP ->
                "{\"name\":\"%s.%s\",\"service\":\"rqlite-raft\"}".formatted(NAME, Zone.ORIGIN);
        };
        var mode = records.areServices() ? "dns-srv" : "dns";
        return List.of("-bootstrap-expect", "3", "-disco-mode", mode, "-disco-config", config);
    }

    @Override
    public void placed(TestCluster cluster) {
        var network = (NetworkNamespaces) cluster.network();
        server.ifPresent(DnsServer::close);
        var entries = new ArrayList<Zone.Entry>();
        for (var node : cluster.nodes()) put(entries, node.id(), network.addresses(node.number()));
        if (withDead) put(entries, "dead", List.of(network.deadAddress()));
        server = Optional.of(DnsServer.start(kind, List.of(), network.hostAddress(), 53, folder, new Zone(entries)));
        network.nameServer(network.hostAddress());
    }

    private void put(List<Zone.Entry> entries, String host, List<String> addresses) {
        var name = records.areServices() ? host : NAME;
        for (var address : addresses) entries.add(new Zone.Host(name, address));
        if (records.areServices()) {
            var port = records == Records.SERVICES ? NODE_PORT : HTTP_PORT;
            entries.add(new Zone.Service("_rqlite-raft._tcp." + NAME, 1, 1, port, host));
        }
    }

    @Override
    public String toString() {
        return records + " " + kind + " " + family;
    }

    @Override
    public void close() {
        server.ifPresent(DnsServer::close);
    }
}
