// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a virtual table keeps in memory does not make a node that was restarted differ from one that was not (I2).
class VirtualTableStateTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
            fts4(a, b) @ BEGIN; INSERT INTO v(v) VALUES('automerge=2'); ROLLBACK
            fts4(a, b) @ BEGIN; INSERT INTO v(v) VALUES('automerge=2')
            fts4(a, b) @ SAVEPOINT s; INSERT INTO v(v) VALUES('automerge=2'); ROLLBACK TO s; RELEASE s
            fts4(a, b) @ INSERT OR ROLLBACK INTO v(v) VALUES('automerge=2'), ('nonsense')
            fts4(a, b) @ INSERT INTO v(v) VALUES('automerge=2')
            fts4(a, b) @ REPLACE INTO "V_stat" VALUES(2, 2)
            fts3(a, b) @ BEGIN; INSERT INTO v(v) VALUES('automerge=2'); ROLLBACK
            fts5(a, b) @ BEGIN; INSERT INTO v(v, rank) VALUES('pgsz', 64), ('automerge', 2); ROLLBACK
            fts5(a, b) @ SAVEPOINT s; INSERT INTO v(v, rank) VALUES('crisismerge', 2); ROLLBACK TO s; RELEASE s
            fts5(a, b) @ BEGIN; INSERT INTO v(v, rank) VALUES('secure-delete', 1); DELETE FROM v; ROLLBACK
            fts5(a, b) @ INSERT INTO v(v, rank) VALUES('pgsz', 64), ('hashsize', 100), ('usermerge', 2)
            fts5(a, b) @ REPLACE INTO v_config VALUES('pgsz', 64)
            fts5(a, b) @ UPDATE v_data SET block = zeroblob(7) WHERE id = 10
            rtree(id, a, b) @ BEGIN; DELETE FROM v; ROLLBACK
            rtree(id, a, b) @ UPDATE v_node SET data = zeroblob(500)
            rtree_i32(id, a, b) @ DROP TABLE v_parent
            """)
    void aRestartChangesNothing(String module, String disturbance) throws IOException {
        assertThat(run(module, disturbance, true)).isEqualTo(run(module, disturbance, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
            fts4(a, b) @ REPLACE INTO v_stat VALUES(2, 2)
            fts5(a, b) @ REPLACE INTO v_config VALUES('pgsz', 64)
            """)
    void aRestartBeforeARequestThatWritesToAShadowTableChangesNothing(String module, String write) throws IOException {
        var request = write + "; " + String.join("; ", inserts(module));

        assertThat(run(module, "SELECT 1", true, request)).isEqualTo(run(module, "SELECT 1", false, request));
    }

    private List<Object> run(String module, String disturbance, boolean restart, String... first) throws IOException {
        var directory = Files.createDirectory(folder.resolve("restart-" + restart));
        var engine = TestEngine.open(directory);
        try {
            engine.execute("CREATE VIRTUAL TABLE v USING " + module);
            // FTS4 merges by itself only once it has a second level with a larger segment
            engine.execute(inserts(module).toArray(String[]::new));
            for (var i = 0; i < 17; i++) engine.execute("INSERT INTO v(a, b) VALUES(1, 2)");
            engine.execute(disturbance);
            if (restart) engine = TestEngine.restarted(engine, directory);
            var seen = new ArrayList<Object>(engine.execute(first));
            for (var insert : inserts(module)) seen.addAll(engine.execute(insert));
            for (var table : engine.rows("SELECT name FROM sqlite_schema WHERE rootpage > 0 AND type = 'table'")) {
                seen.add(table + " " + engine.rows("SELECT * FROM " + table).hashCode());
            }
            return seen;
        } finally {
            engine.close();
        }
    }

    /// FTS4 merges only after a transaction that has written some dozens of pages.
    private static List<String> inserts(String module) {
        var padding = module.startsWith("fts5") ? "''" : "hex(zeroblob(200))";
        var inserts = new ArrayList<String>();
        for (var i = 0; i < 3; i++) {
            var value = module.startsWith("fts") ? "group_concat(i || 'w" + i + "' || " + padding + ", ' ')" : "9";
            inserts.add("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 600)"
                    + " INSERT INTO v(a, b) SELECT " + i + ", " + value + " FROM n LIMIT 60");
        }
        return inserts;
    }
}
