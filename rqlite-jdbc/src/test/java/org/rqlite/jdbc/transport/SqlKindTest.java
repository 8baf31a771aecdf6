// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlKindTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            select 1;                                                   | true  | true
            /* ; DELETE */ SELECT ';DROP', "a;b", [c;d] -- ; DROP       | true  | true
            WITH c AS (SELECT replace(a, 'update', :delete)) VALUES (1) | true  | true
            WITH c AS (SELECT 1) REPLACE/**/INTO t SELECT * FROM c      | false | false
            with c as (select 1) delete from t returning a              | false | true
            WITH c AS (SELECT 1) UPDATE t SET a = 'RETURNING'           | false | false
            SELECT 'it''s'; DELETE FROM t                               | false | false
            SELECT $a('); DELETE FROM t --')                            | false | false
            INSERT INTO t SELECT 1                                      | false | false
            INSERT INTO t VALUES (1); SELECT 1                          | false | true
            PRAGMA user_version                                         | false | true
            """)
    void tellsWhatATextMayDo(String sql, boolean onlyReads, boolean mayReturnRows) {
        assertThat(SqlKind.of(sql)).isEqualTo(new SqlKind(onlyReads, mayReturnRows));
    }
}
