// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testcontainers.RqliteCluster;
import org.rqlite.testcontainers.RqliteContainer;
import org.testcontainers.images.builder.Transferable;

/// What the tests of an application do with `rqlite-testcontainers`. [TestcontainersIT] runs each as a program.
enum TestcontainersCase {
    ONE_NODE_IS_READY_AND_HAS_ITS_FLAGS {
        @Override
        void run() throws SQLException {
            try (var node = new RqliteContainer("rqlited").withFlags("-fk").withFlags("-node-id", "only")) {
                node.start();

                assertThat(SqlClient.of(node.getHttpAddress()).body("/leader")).contains("\"only\"");
                try (var connection = node.createConnection("?level=strong")) {
                    assertThat(number(connection, "PRAGMA foreign_keys")).isOne();
                }
            }
        }
    },

    ONE_NODE_ASKS_FOR_A_PASSWORD {
        @Override
        void run() throws SQLException {
            var users = "[{\"username\": \"app\", \"password\": \"secret\", \"perms\": [\"all\"]}]";
            try (var node = new RqliteContainer("rqlited")
                    .withCopyToContainer(Transferable.of(users), "/users.json")
                    .withFlags("-auth", "/users.json")
                    .withUsername("app")
                    .withPassword("secret")) {
                node.start();

                try (var connection = node.createConnection("")) {
                    assertThat(number(connection, "SELECT 1")).isOne();
                }
                assertThatThrownBy(() -> DriverManager.getConnection(node.getJdbcUrl()))
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                e -> assertThat(e.getSQLState()).startsWith("28"));
            }
        }
    },

    THREE_NODES_OUTLIVE_THEIR_LEADER_WHICH_THEN_REJOINS {
        @Override
        void run() throws SQLException {
            try (var cluster = new RqliteCluster("rqlited").withFlags("-fk")) {
                assertThatIllegalStateException().isThrownBy(cluster::getJdbcUrl);
                var nodes = cluster.getNodes();
                nodes.forEach(node -> node.withLogConsumer(line -> System.out.print(line.getUtf8String())));
                cluster.start();
                var said = SqlClient.of(nodes.getFirst().getHttpAddress()).body("/leader");
                var leader = nodes.get(Integer.parseInt(said.replaceFirst("(?s).*rqlite-(\\d).*", "$1")) - 1);

                try (var connection = DriverManager.getConnection(cluster.getJdbcUrl());
                        var statement = connection.createStatement()) {
                    statement.execute("CREATE TABLE t AS SELECT 1 AS a");
                    leader.stop();
                    statement.execute("INSERT INTO t VALUES (2)");
                    assertThat(number(connection, "PRAGMA foreign_keys")).isOne();
                }
                assertThat(cluster.getJdbcUrl()).matches("jdbc:rqlite://[^,]+,[^,]+\\?followLeader=false");

                leader.start();
                try (var connection = leader.createConnection("")) {
                    assertThat(number(connection, "SELECT sum(a) FROM t")).isEqualTo(3);
                }
            }
        }
    };

    public static void main(String[] arguments) throws SQLException {
        // so that the report of a failure begins with what the nodes have said
        Logger.getLogger("").setLevel(Level.OFF);
        valueOf(arguments[0]).run();
    }

    abstract void run() throws SQLException;

    private static int number(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getInt(1);
        }
    }
}
