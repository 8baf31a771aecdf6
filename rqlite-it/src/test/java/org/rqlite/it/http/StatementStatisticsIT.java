// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.SqlClient;

/// `/db/stats` counts each result for the statement that it belongs to.
class StatementStatisticsIT {
    @Test
    void countsCallsErrorsAndRowsInEveryFormOfRequest(@TempDir Path folder) throws IOException {
        try (var node = LocalNode.start(folder)) {
            var client = SqlClient.of("127.0.0.1:" + node.address().getPort());
            client.send("/db/execute", """
                    ["CREATE TABLE t (a UNIQUE)", "", "INSERT INTO t VALUES ('secret'), (2)", "-- nothing",
                     "CREATE TABLE u (a)", ["INSERT INTO t VALUES (?)", 2]]""");
            client.send("/db/statements", """
                    {"statements": [{"sql": ""}, {"sql": "INSERT INTO t VALUES (3)"}, {"sql": "SELECT a FROM t"}]}""");
            client.send("/db/query", "[\"SELECT  a  FROM t;\"]");

            var statements =
                    Json.parse(client.body("/db/stats")).at("statements").list();

            assertThat(statements)
                    .map(one -> "%s calls=%d errors=%d rows=%d"
                            .formatted(
                                    one.at("sql").text(),
                                    one.at("calls").number(),
                                    one.at("errors").number(),
                                    one.at("rows").number()))
                    .containsExactlyInAnyOrder(
                            "CREATE TABLE t (a UNIQUE) calls=1 errors=0 rows=0",
                            "CREATE TABLE u (a) calls=1 errors=0 rows=0",
                            "INSERT INTO t VALUES (?) calls=3 errors=1 rows=3",
                            "SELECT a FROM t calls=2 errors=0 rows=6");
        }
    }
}
