// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testcontainers;

import static java.util.stream.Collectors.joining;

import java.util.List;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/// Three nodes of one cluster, each in a container of its own, so that a test can stop one.
public final class RqliteCluster implements Startable {
    private static final List<String> NAMES = List.of("rqlite-1", "rqlite-2", "rqlite-3");

    private final Network network = Network.newNetwork();
    private final List<RqliteContainer> nodes;

    /// Describes a cluster without starting it.
    ///
    /// @param image the name of an image that was built from rqlite's Dockerfile
    public RqliteCluster(String image) {
        this(DockerImageName.parse(image));
    }

    /// Describes a cluster without starting it.
    ///
    /// @param image an image that was built from rqlite's Dockerfile
    public RqliteCluster(DockerImageName image) {
        var join = NAMES.stream().map(name -> name + ":4002").collect(joining(","));
        nodes = NAMES.stream()
                .map(name -> new RqliteContainer(image)
                        .withNetwork(network)
                        .withNetworkAliases(name)
                        // The image takes the node's id and its advertised addresses from the host name.
                        .withCreateContainerCmdModifier(create -> create.withHostName(name))
                        .withFlags("-bootstrap-expect", "" + NAMES.size(), "-join", join))
                .toList();
    }

    /// Adds flags of `rqlited` to each node.
    public RqliteCluster withFlags(String... flags) {
        nodes.forEach(node -> node.withFlags(flags));
        return this;
    }

    /// Returns the nodes `rqlite-1` to `rqlite-3`. One that is stopped and started again rejoins without its data, and
    /// has another port.
    public List<RqliteContainer> getNodes() {
        return nodes;
    }

    /// Returns a URL that names all running nodes, and has the URL parameters of the first.
    ///
    /// @throws IllegalStateException if no node runs
    public String getJdbcUrl() {
        var running = nodes.stream().filter(RqliteContainer::isRunning).toList();
        if (running.isEmpty()) throw new IllegalStateException("no node of the cluster runs: call start() first");
        return nodes.get(0)
                .jdbcUrl(running.stream().map(RqliteContainer::getHttpAddress).collect(joining(",")));
    }

    /// Starts the nodes together, since none is ready alone, and returns when all are ready.
    @Override
    public void start() {
        Startables.deepStart(nodes).join();
    }

    /// Removes the containers, their data and their network.
    @Override
    public void stop() {
        nodes.forEach(RqliteContainer::stop);
        network.close();
    }
}
