// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import static org.rqlite.server.flags.FlagType.BOOL;
import static org.rqlite.server.flags.FlagType.DURATION;
import static org.rqlite.server.flags.FlagType.INT;
import static org.rqlite.server.flags.FlagType.STRING;

import java.util.List;

/// The part of the [FlagTable] that says how clients and other nodes reach a node.
final class NetworkFlags {
    static final FlagGroup HTTP = new FlagGroup(
            "HTTP API",
            List.of(
                    Flag.built(
                            "http-addr",
                            STRING,
                            "localhost:4001",
                            "Address (host:port) on which the HTTP API listens; a wildcard host such as 0.0.0.0 also requires -http-adv-addr"),
                    Flag.built(
                            "http-adv-addr",
                            STRING,
                            "",
                            "HTTP API address advertised to other nodes and to clients; defaults to -http-addr"),
                    Flag.built(
                            "http-allow-origin",
                            STRING,
                            "",
                            "Value of the Access-Control-Allow-Origin header in every response"),
                    Flag.built("auth", STRING, "", "Path of the credentials file, which is reloaded when it changes"),
                    Flag.built(
                            "http-cert",
                            STRING,
                            "",
                            "Path of the PEM certificate for the HTTP API; together with -http-key, enables HTTPS"),
                    Flag.built("http-key", STRING, "", "Path of the PEM private key for -http-cert"),
                    Flag.built(
                            "http-ca-cert",
                            STRING,
                            "",
                            "Path of the PEM CA certificates used to verify HTTPS clients and the https:// targets of -join"),
                    Flag.built("http-verify-client", BOOL, "false", "Require a certificate from every HTTPS client"),
                    Flag.built(
                            "http-verify-common-name",
                            STRING,
                            "",
                            "Common name required in the certificate of an HTTPS client")));

    static final FlagGroup NODE_TLS = new FlagGroup(
            "TLS between nodes",
            List.of(
                    Flag.built(
                            "node-cert",
                            STRING,
                            "",
                            "Path of the PEM certificate for node-to-node connections; together with -node-key, enables TLS between nodes"),
                    Flag.built("node-key", STRING, "", "Path of the PEM private key for -node-cert"),
                    Flag.built(
                            "node-ca-cert", STRING, "", "Path of the PEM CA certificates used to verify other nodes"),
                    Flag.built(
                            "node-no-verify",
                            BOOL,
                            "false",
                            "Do not verify the certificates of the nodes that this node connects to"),
                    Flag.built(
                            "node-verify-client",
                            BOOL,
                            "false",
                            "Require a certificate from every node that connects to this node"),
                    Flag.built(
                            "node-verify-server-name",
                            STRING,
                            "",
                            "Host name required in the certificate of every node that this node connects to"),
                    Flag.built(
                            "node-verify-common-name",
                            STRING,
                            "",
                            "Common name required in the certificate of every node that connects to this node")));

    static final FlagGroup CLUSTER = new FlagGroup(
            "Cluster and discovery",
            List.of(
                    Flag.built(
                            "raft-addr",
                            STRING,
                            "localhost:4002",
                            "Address (host:port) on which this node listens for other nodes"),
                    Flag.built(
                            "raft-adv-addr",
                            STRING,
                            "",
                            "Node-to-node address advertised to other nodes; defaults to -raft-addr"),
                    Flag.built(
                            "join",
                            STRING,
                            "",
                            "Comma-separated list of nodes to join or to form a new cluster with, each as host:port or as the URL of its HTTP API; with -bootstrap-expect, the list may include this node"),
                    Flag.built(
                            "join-attempts",
                            INT,
                            "5",
                            "Number of times to try the nodes of the -join list; ignored with -bootstrap-expect"),
                    Flag.built("join-interval", DURATION, "3s", "Time to wait between attempts to join"),
                    Flag.built(
                            "join-as",
                            STRING,
                            "",
                            "User name with which this node joins and leaves the cluster; the password is taken from -join-password-file, RQLITE_JOIN_PASSWORD or the -auth file, in that order"),
                    Flag.built(
                            "bootstrap-expect",
                            INT,
                            "0",
                            "Number of nodes that form a new cluster together, which must be the same on each of them; with 0, this node joins an existing cluster or starts alone"),
                    Flag.built(
                            "bootstrap-expect-timeout",
                            DURATION,
                            "120s",
                            "Maximum time to join, form or recover a cluster, after which the node exits with code 1"),
                    Flag.built(
                            "disco-mode",
                            STRING,
                            "",
                            "Method by which nodes discover each other: consul-kv, etcd-kv, dns, dns-srv, or a mode provided by a plugin"),
                    Flag.built(
                            "disco-key",
                            STRING,
                            "rqlite",
                            "Key prefix under which the nodes of one cluster register in the discovery service"),
                    Flag.built(
                            "disco-config",
                            STRING,
                            "",
                            "Settings of the discovery mode, as JSON text or as the path of a file or pipe that contains it"),
                    Flag.built(
                            "raft-non-voter",
                            BOOL,
                            "false",
                            "Join the cluster as a read replica, which receives all data but does not vote; applies only when the node joins"),
                    Flag.built(
                            "raft-remove-shutdown",
                            BOOL,
                            "false",
                            "Shut down when this node is removed from the cluster"),
                    Flag.built(
                            "raft-cluster-remove-shutdown",
                            BOOL,
                            "false",
                            "Remove this node from the cluster during a clean shutdown"),
                    Flag.built(
                            "raft-shutdown-stepdown",
                            BOOL,
                            "true",
                            "Transfer leadership before shutting down, unless this node is the only voter"),
                    Flag.built(
                            "raft-reap-node-timeout",
                            DURATION,
                            "0h",
                            "Time after which the leader removes an unreachable voter; 0h disables the removal"),
                    Flag.built(
                            "raft-reap-read-only-node-timeout",
                            DURATION,
                            "0h",
                            "Time after which the leader removes an unreachable read replica; 0h disables the removal"),
                    Flag.built(
                            "cluster-connect-timeout",
                            DURATION,
                            "30s",
                            "Maximum time to wait for another node to accept a connection; during a join, a node that does not respond within 2s is considered down"),
                    Flag.built(
                            "compress-snap-transport",
                            BOOL,
                            "false",
                            "Compress the snapshots that this node sends to other nodes")));

    private NetworkFlags() {}
}
