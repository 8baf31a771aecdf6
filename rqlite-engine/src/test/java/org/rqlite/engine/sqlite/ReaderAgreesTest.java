// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.StatementResult.Executed;
import org.rqlite.api.StatementResult.Selected;

/// A reader knows what the writer has done: its numbers, and its schema.
class ReaderAgreesTest {
    private static final int READS = 8; // more than there are readers

    @TempDir
    Path temp;

    @Test
    void rowsAreFoundByAnIndexOverMathematics() {
        try (var engine = TestEngine.open(temp)) {
            engine.execute(
                    "CREATE TABLE t(x REAL)",
                    "CREATE INDEX i ON t(exp(x), log2(x), sin(x))",
                    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) INSERT INTO t SELECT i / 7.0 FROM n");

            assertThat(
                            engine.rows(
                                    "SELECT count(*) FROM t a WHERE EXISTS (SELECT 1 FROM t b INDEXED BY i WHERE exp(b.x) = exp(a.x) AND log2(b.x) = log2(a.x) AND sin(b.x) = sin(a.x))"))
                    .isEqualTo(List.of("5000"));
            assertThat(engine.rows("PRAGMA integrity_check")).isEqualTo(List.of("ok"));
        }
    }

    /// A virtual table caches the structure of its index, which the writer replaces.
    @ParameterizedTest
    @ValueSource(strings = {"fts3", "fts4", "fts5"})
    void anIndexIsCheckedAndSearchedAsItIsNow(String module) {
        var queries = List.of(
                "PRAGMA integrity_check",
                "PRAGMA main.quick_check(v)",
                "SELECT * FROM pragma_integrity_check",
                "SELECT * FROM \"Pragma_Quick_Check\"('v')",
                "SELECT rowid FROM v WHERE v MATCH 'word'",
                "SELECT * FROM terms",
                "SELECT rtreecheck('r'), count(*) FROM r WHERE a >= 0");
        try (var engine = TestEngine.open(temp)) {
            engine.execute(
                    "CREATE VIRTUAL TABLE v USING " + module + "(a)",
                    "CREATE VIRTUAL TABLE terms USING " + (module.equals("fts5") ? "fts5vocab(v, row)" : "fts4aux(v)"),
                    "CREATE VIRTUAL TABLE r USING rtree(id, a, b)");
            for (var query : queries) {
                for (var n = 0; n < READS; n++) {
                    assertThat(engine.execute(
                                    "INSERT INTO v VALUES('word " + n + "')",
                                    "INSERT INTO v(v) VALUES('optimize')",
                                    "INSERT INTO r SELECT NULL, key, key FROM json_each('[0,1,2,3,4,5,6,7]')"))
                            .allMatch(Executed.class::isInstance);
                    var read = (Selected) engine.query(query).getFirst();
                    var ofWriter = (Selected) engine.request(query).getFirst();
                    assertThat(read.rows()).as(query).isNotEmpty().isEqualTo(ofWriter.rows());
                }
            }
        }
    }

    @Test
    void anErrorOfAnEarlierSchemaIsNotToldAnyMore() {
        try (var engine = TestEngine.open(temp)) {
            engine.execute("CREATE TABLE t(a, b)");
            for (var n = 0; n < READS; n++)
                assertThat(engine.rows("SELECT * FROM t")).isEmpty();

            engine.execute("DROP TABLE t", "CREATE TABLE t(a)", "INSERT INTO t VALUES (1)");

            for (var n = 0; n < READS; n++) {
                assertThat(engine.rows("SELECT (SELECT * FROM t)")).isEqualTo(List.of("1"));
            }
        }
    }
}
