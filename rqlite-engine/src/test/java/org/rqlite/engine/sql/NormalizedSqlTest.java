// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizedSqlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT  a,b FROM t1 WHERE a = 'it''s' AND b>=1.5e-3; | SELECT a, b FROM t1 WHERE a = ? AND b>=?
            SELECT /* secret */ x'00' -- secret                  | SELECT ?
            SELECT "a" FROM t WHERE b IN ( -1, -2, :c, ?4 )      | SELECT "a" FROM t WHERE b IN (?, ...)
            INSERT INTO t VALUES (1,NULL),(2,"x"), (3,'y')       | INSERT INTO t VALUES (?, ...)
            INSERT INTO "t" VALUES("secret") RETURNING "a"       | INSERT INTO "t" VALUES(?) RETURNING "a"
            SELECT f(1), f(2) WHERE a IS NULL                    | SELECT f(?), f(?) WHERE a IS NULL
            UPDATE t SET "a" = "secret", b = "t"."c"             | UPDATE t SET "a" = ?, b = "t"."c"
            ["SELECT 'secret'"]                                  | ?
            SELECT 'secret without an end                        | SELECT ?
            """)
    void keepsTheShapeAndNoValue(String sql, String normalized) {
        assertThat(NormalizedSql.of(sql)).isEqualTo(normalized);
    }

    @Test
    void cutsLongTextsWithoutShowingALiteral() {
        assertThat(NormalizedSql.of("SELECT '" + "s".repeat(NormalizedSql.READ_MAX) + "', a"))
                .isEqualTo("SELECT ?...");
        assertThat(NormalizedSql.of("a".repeat(5000))).isEqualTo("a".repeat(NormalizedSql.LENGTH_MAX) + "...");
    }

    @Test
    void showsNoLiteralInAnyOrderOfTokens() {
        var tokens =
                new String[] {"(", ")", ",", "-", ";", "?", ".", " ", " VALUES ", "'secret'", " 77 ", "/*secret*/"};
        var random = new Random(1);
        for (var round = 0; round < 5000; round++) {
            var sql = new StringBuilder();
            random.ints(round % 20, 0, tokens.length).forEach(index -> sql.append(tokens[index]));

            assertThat(NormalizedSql.of(sql.toString())).as("%s", sql).doesNotContain("secret", "77");
        }
    }
}
