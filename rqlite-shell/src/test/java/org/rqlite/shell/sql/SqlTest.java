// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT ';', 'it''s; so', \"a;b\", [c;d], `e;f`",
                "SELECT 1 -- no; end\n + /* nor; \n here */ 2",
                "SELECT 'one;\n\n.two'",
                "create temp trigger t after insert on a begin\n select case when 1 then 2 end;\n delete from b;\nend",
                "DROP TRIGGER t"
            })
    void aStatementEndsOnlyAtItsOwnSemicolon(String statement) {
        var splitter = new Splitter();

        var found = ("-- first\n;" + statement + "; SELECT 2; -- last")
                .lines()
                .flatMap(line -> splitter.add(line).stream());

        assertThat(found).containsExactly(statement, "SELECT 2");
        assertThat(splitter.rest()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "begin, BEGIN",
        "BEGIN /* now */ DEFERRED TRANSACTION, BEGIN",
        "begin exclusive, BEGIN_IMMEDIATE",
        "END TRANSACTION named, COMMIT",
        "rollback, ROLLBACK",
        "ROLLBACK TO a, NONE",
        "ROLLBACK TRANSACTION TO \"a\", NONE",
        "BEGIN; DELETE FROM t; COMMIT, NONE",
        "COMMIT nonsense, NONE"
    })
    void knowsWhatBeginsAndEndsATransaction(String text, Sql.Control expected) {
        assertThat(new Sql(text).control()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "select \"delete\" from t, true",
        "WITH a AS (SELECT 1) SELECT * FROM a, true",
        "WITH a AS (SELECT 1) REPLACE INTO t SELECT * FROM a, false",
        "SELECT 1; DELETE FROM t, false",
        "PRAGMA user_version = 1, false"
    })
    void isAReadOnlyIfItsWordsProveIt(String text, boolean expected) {
        assertThat(new Sql(text).onlyReads()).isEqualTo(expected);
    }
}
