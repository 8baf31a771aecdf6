// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testcontainers;

import java.util.Arrays;
import java.util.stream.Stream;
import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.containers.wait.strategy.HttpWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/// One node in a container. [#start] returns when the node takes reads and writes, and [#stop] discards its data.
public final class RqliteContainer extends JdbcDatabaseContainer<RqliteContainer> {
    /// The port of the HTTP API inside the container.
    public static final int HTTP_PORT = 4001;

    private final HttpWaitStrategy ready =
            new HttpWaitStrategy().forPort(HTTP_PORT).forPath("/readyz");
    private String username = "";
    private String password = "";

    /// Describes a node without starting it.
    ///
    /// @param image the name of an image that was built from rqlite's Dockerfile
    public RqliteContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /// Describes a node without starting it.
    ///
    /// @param image an image that was built from rqlite's Dockerfile
    public RqliteContainer(DockerImageName image) {
        super(image);
        addExposedPort(HTTP_PORT);
        setWaitStrategy(ready);
        // The leader advertises an address that only other containers can reach.
        withUrlParam("followLeader", "false");
    }

    /// Adds flags of `rqlited`, such as `"-fk"` or `"-raft-snap", "1000"`, after those that the node already has.
    public RqliteContainer withFlags(String... flags) {
        return withCommand(Stream.concat(Arrays.stream(getCommandParts()), Arrays.stream(flags))
                .toArray(String[]::new));
    }

    /// Sets the user who connects, for a node with `-auth`. The user needs the permission `ready`.
    @Override
    public RqliteContainer withUsername(String username) {
        this.username = username;
        return this;
    }

    /// Sets the password of that user.
    @Override
    public RqliteContainer withPassword(String password) {
        this.password = password;
        return this;
    }

    /// Returns the host and the port at which this JVM reaches the HTTP API of the running node.
    public String getHttpAddress() {
        return getHost() + ":" + getMappedPort(HTTP_PORT);
    }

    @Override
    public String getJdbcUrl() {
        return jdbcUrl(getHttpAddress());
    }

    String jdbcUrl(String addresses) {
        return "jdbc:rqlite://" + addresses + constructUrlParameters("?", "&");
    }

    @Override
    public String getDriverClassName() {
        return "org.rqlite.jdbc.RqliteDriver";
    }

    @Override
    public String getUsername() {
        return username;
    }

    @Override
    public String getPassword() {
        return password;
    }

    @Override
    protected String getTestQueryString() {
        return "SELECT 1";
    }

    @Override
    protected String constructUrlForConnection(String queryString) {
        return getJdbcUrl() + queryString.replaceFirst("^\\?", "&");
    }

    @Override
    protected void waitUntilContainerStarted() {
        if (!username.isEmpty()) ready.withBasicCredentials(username, password);
        getWaitStrategy().waitUntilReady(this);
    }
}
