// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Seeds;

class ScriptTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            SELECT ?, ?                                  | 2
            SELECT '?''?', "?", `?`, [?] /* ? */ -- ?    | 0
            SELECT ?5, ?, ?2                             | 6
            SELECT :a, @a, $a, :a, a$b                   | 3
            SELECT ?; SELECT ?2                          | 3
            SELECT 'never closed ?                       | 0
            """)
    void countsParametersAsSqliteDoes(String sql, int count) throws SQLException {
        assertThat(Script.parse(sql).parameterCount()).isEqualTo(count);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            select 1;;                                                           | true  | true
            EXPLAIN DELETE FROM t                                                | true  | true
            WITH replace(a) AS (SELECT 1), b AS MATERIALIZED (SELECT 2) VALUES(1)| true  | true
            WITH a AS (SELECT 1) DELETE FROM t                                   | false | false
            DELETE FROM t RETURNING *                                            | true  | false
            UPDATE t SET "returning" = 'returning'                               | false | false
            DELETE FROM t; SELECT 1                                              | true  | false
            CREATE TRIGGER g AFTER DELETE ON t BEGIN SELECT 1; SELECT 2; END     | false | false
            -- nothing                                                           | false | false
            """)
    void knowsWhatReturnsRowsAndWhatOnlyReads(String sql, boolean returnsRows, boolean onlyReads) throws SQLException {
        var script = Script.parse(sql);

        assertThat(List.of(script.returnsRows(), script.onlyReads())).containsExactly(returnsRows, onlyReads);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            INSERT INTO t(a) VALUES ((1), 2);                        | true
            INSERT INTO t DEFAULT VALUES                             | true
            INSERT INTO t VALUES (1), (2)                            | false
            INSERT INTO t SELECT 1 UNION VALUES (2)                  | false
            INSERT INTO t VALUES (1) UNION VALUES (2)                | false
            INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET a = 1 | false
            """)
    void knowsAnInsertOfOneRow(String sql, boolean one) throws SQLException {
        assertThat(Script.parse(sql).insertsOneRow()).isEqualTo(one);
    }

    @Test
    void addsReturningWhereSqliteExpectsIt() throws SQLException {
        assertThat(Script.parse("INSERT INTO t SELECT 1 LIMIT 1/* a */; -- b").returning("x"))
                .isEqualTo("INSERT INTO t SELECT 1 LIMIT 1 RETURNING x /* a */; -- b");
        assertThat(Script.parse("DELETE FROM t ORDER BY a LIMIT 1").returning("x"))
                .isEqualTo("DELETE FROM t RETURNING x  ORDER BY a LIMIT 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN",
                "/**/ commit",
                "END",
                "ROLLBACK",
                "ROLLBACK TO a",
                "RELEASE a",
                "SAVEPOINT a",
                "BEGIN; DELETE FROM t",
                "BEGIN; COMMIT; BEGIN",
                "SAVEPOINT a; SAVEPOINT b; RELEASE b",
                "SAVEPOINT a; ROLLBACK TO a"
            })
    void findsTransactionsThatSpanCalls(String sql) throws SQLException {
        assertThat(Script.parse(sql).spansCalls()).isTrue();
    }

    @Test
    void refusesEscapes() {
        assertThatThrownBy(() -> Script.parse("SELECT {fn now()}")).isInstanceOf(SQLFeatureNotSupportedException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT OR IGNORE INTO main.[a b](x) VALUES (1)",
                "WITH c AS (SELECT 1) REPLACE INTO main.[a b] SELECT * FROM c",
                "UPDATE OR FAIL main.[a b] SET x = 1 FROM c",
                "SELECT 1; UPDATE main.[a b] SET x = 1",
                "DELETE FROM main.[a b]"
            })
    void findsTheTableThatIsChanged(String sql) throws SQLException {
        assertThat(Script.parse(sql).target()).isEqualTo("main.[a b]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN; DELETE FROM t; END",
                "BEGIN; SAVEPOINT a; ROLLBACK TO a; COMMIT",
                "SAVEPOINT a; SAVEPOINT b; RELEASE \"A\"",
                "CREATE TEMP TRIGGER g AFTER DELETE ON t BEGIN SELECT CASE 1 WHEN 1 THEN 2 END; END; SELECT '{'"
            })
    void acceptsTransactionsWithinOneText(String sql) throws SQLException {
        assertThat(Script.parse(sql).isSingle()).isFalse();
        assertThat(Script.parse(sql).spansCalls()).isFalse();
    }

    @ParameterizedTest
    @Seeds(5)
    void anyTextIsReadOrRefused(RandomGenerator random) {
        var pieces = List.of(
                "'",
                "\"",
                "[",
                "]",
                "(",
                ")",
                ";",
                "?",
                "?99999999999",
                "9",
                ":",
                "--",
                "/*",
                "*/",
                "\n",
                " ",
                "WITH ",
                "AS ",
                "INSERT ",
                "DELETE ",
                "LIMIT ",
                "CREATE TRIGGER ",
                "END ",
                "RELEASE ",
                "SAVEPOINT ",
                "ROLLBACK ",
                "TO ");
        for (int i = 0; i < 1000; i++) {
            String sql = random.ints(random.nextInt(9), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            try {
                var script = Script.parse(sql);
                if (script.changesRows()) assertThat(sql).contains(script.target());
                if (script.changesRows())
                    assertThat(script.returning("x").replace(" RETURNING x ", ""))
                            .isEqualTo(sql);
            } catch (SQLException e) {
                assertThat(e.getSQLState()).as(sql).isIn("0A000", "54000");
            }
        }
    }
}
