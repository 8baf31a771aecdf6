// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.it.jdbc.Jdbc.column;
import static org.rqlite.it.jdbc.Jdbc.fails;
import static org.rqlite.it.jdbc.Jdbc.manual;
import static org.rqlite.it.jdbc.Jdbc.run;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;

/// What the driver does with a transaction that an operator cancels (T9).
@Timeout(300)
class CancelledTransactionIT {
    private static final String VALUES = "SELECT a FROM t ORDER BY id";
    private static final String ENDLESS_ROWS =
            "WITH RECURSIVE c(x) AS (VALUES (1) UNION ALL SELECT x + 1 FROM c) SELECT x, hex(zeroblob(500)) FROM c";
    private static TestNode node;

    private LossyProxy proxy;
    private Connection connection;
    private Connection other; // in auto-commit mode

    @BeforeAll
    static void start(@TempDir Path data) {
        node = new TestNode(data).start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void open() throws IOException, SQLException {
        proxy = new LossyProxy(node);
        connection = manual(proxy.address(), "&followLeader=false");
        other = manual(node.api(), "");
        other.setAutoCommit(true);
        run(
                other,
                "DROP TABLE IF EXISTS t; CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE); INSERT INTO t VALUES (1, 'old')");
    }

    @AfterEach
    void close() throws IOException, SQLException {
        connection.close();
        other.close();
        proxy.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"statement", "lost answer", "commit"})
    void whatAnOperatorHasCancelledIsNotResumed(String noticedBy) throws SQLException {
        run(connection, "UPDATE t SET a = 'new'");
        Operator.cancelAll(node);
        if (noticedBy.equals("lost answer")) proxy.dropAnswer("call=2", () -> {});

        fails("57014", noticedBy.equals("commit") ? connection::commit : () -> column(connection, VALUES));

        fails("25P02", connection::commit);
        assertThat(column(other, VALUES)).containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledStreamThatIsClosedEarlyIsNotResumed(boolean readOnly) throws SQLException {
        connection.setReadOnly(readOnly);
        try (var statement = connection.createStatement()) {
            statement.setFetchSize(10);
            assertThat(statement.executeQuery(ENDLESS_ROWS).next()).isTrue();
            Operator.cancelAll(node);
        }

        fails("57014", () -> run(connection, readOnly ? VALUES : "UPDATE t SET a = 'new'"));
        fails("25P02", connection::commit);
    }

    @Test
    void aCancelledStreamEndsItsTransaction() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.setFetchSize(10);
            var rows = statement.executeQuery(ENDLESS_ROWS);
            Operator.cancelAll(node);

            fails("57014", () -> {
                while (rows.next()) {}
            });
            fails("25P02", connection::commit);
        }
    }
}
