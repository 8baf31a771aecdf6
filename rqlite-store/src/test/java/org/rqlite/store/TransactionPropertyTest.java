// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.rqlite.testkit.Seeds;

/// Draft, recheck, leader, follower and a replay of the log agree.
class TransactionPropertyTest {
    private static final String SCHEMA = """
            CREATE TABLE a(id INTEGER PRIMARY KEY, n UNIQUE, at DEFAULT (strftime('%f', 'now')));
            CREATE TABLE log(x)""";
    private static final String CONTENT =
            "SELECT (SELECT group_concat(id || ':' || n || '@' || at) FROM (SELECT * FROM a ORDER BY id)),"
                    + " (SELECT group_concat(rowid || ':' || x) FROM log), (SELECT group_concat(name) FROM sqlite_schema)";
    private static final List<String> STATEMENTS = List.of(
            "INSERT INTO a(n) VALUES(#)",
            "INSERT INTO a(n) VALUES(abs(random() % 1000) + 100)",
            "INSERT OR FAIL INTO a(n) VALUES(#), (#), (#)",
            "INSERT OR REPLACE INTO a(n) VALUES(#) RETURNING id",
            "INSERT INTO log VALUES(last_insert_rowid())",
            "UPDATE OR IGNORE a SET n = n + # WHERE n % 3 = 0",
            "UPDATE a SET n = # WHERE n < 9; INSERT INTO log VALUES(changes())",
            "DELETE FROM a WHERE id = (SELECT id FROM a WHERE n > # LIMIT 1)",
            "SELECT sum(n), random() FROM a",
            "SAVEPOINT s",
            "ROLLBACK TO s",
            "RELEASE s",
            "ANALYZE",
            "CREATE INDEX i ON a(at, n)",
            "DROP INDEX i",
            "CREATE TRIGGER t AFTER INSERT ON a BEGIN INSERT INTO log VALUES(new.id); END",
            "DROP TRIGGER t",
            "CREATE VIRTUAL TABLE f USING fts5(w)",
            "INSERT INTO f VALUES('w#')",
            "INSERT INTO log SELECT count(*) FROM f WHERE f MATCH 'w1*'",
            "DROP TABLE f");

    @TempDir
    Path folder;

    @ParameterizedTest
    @Seeds(2)
    void t1WhatATransactionHasSeenLastIsWhatAllNodesHoldAfterItsCommit(RandomGenerator random) {
        try (var cluster = StoreCluster.calm(folder, 2)) {
            var leader = cluster.awaitLeader();
            var follower =
                    cluster.running().filter(node -> node != leader).findFirst().orElseThrow();
            leader.execute(SCHEMA);
            var content = "";
            for (var i = 0; i < 60; i++) {
                var session = Session.of(leader);
                var sent = new ArrayList<String>();
                for (var left = random.nextInt(1, 12); left > 0; left--) {
                    sent.add(statement(random));
                    session.run(sent.getLast());
                    if (random.nextInt(20) == 0)
                        leader.store().services().cluster().takeSnapshot(StoreCluster.LONG);
                }
                var seen = session.run(CONTENT).getFirst();
                if (random.nextInt(5) == 0) {
                    session.rollBack();
                    continue;
                }

                session.commit();

                assertThat(leader.local(CONTENT)).as("%s", sent).endsWith(seen);
                content = seen;
                if (i == 30) follower.store().services().cluster().takeSnapshot(StoreCluster.LONG);
            }
            cluster.awaitEverywhere(CONTENT, content);
            follower.crash();
            follower.open();
            cluster.awaitEverywhere(CONTENT, content);
            assertThat(follower.local("PRAGMA integrity_check")).endsWith("row ok");
        }
    }

    private static String statement(RandomGenerator random) {
        var sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
        while (sql.contains("#")) sql = sql.replaceFirst("#", Integer.toString(random.nextInt(30)));
        return sql;
    }
}
