// SPDX-License-Identifier: Apache-2.0
package org.rqlite.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.table;

import java.sql.DriverManager;
import java.sql.SQLException;
import org.jooq.SQLDialect;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.Test;

class JooqTest {
    @Test
    void findsItsDialectAndNestsTransactions() throws SQLException {
        Cluster.clear();
        try (var connection = DriverManager.getConnection(Cluster.URL)) {
            var sql = DSL.using(connection);
            var city = table("city");
            var id = field("id", SQLDataType.INTEGER.identity(true));
            var name = field("name", SQLDataType.VARCHAR);
            assertThat(sql.dialect()).isEqualTo(SQLDialect.SQLITE);

            sql.transaction(outer -> {
                outer.dsl().createTable(city).columns(id, name).unique(name).execute();
                assertThat(outer.dsl()
                                .insertInto(city, name)
                                .values("Cork")
                                .returningResult(id)
                                .fetchSingle(id))
                        .isEqualTo(1);
                assertThatThrownBy(() -> outer.dsl().transaction(inner -> {
                            inner.dsl().insertInto(city, name).values("Sligo").execute();
                            inner.dsl().insertInto(city, name).values("Cork").execute();
                        }))
                        .isInstanceOf(IntegrityConstraintViolationException.class);
                outer.dsl()
                        .batch(outer.dsl().insertInto(city, name).values(""))
                        .bind("Derry")
                        .bind("Ennis")
                        .execute();
            });

            assertThat(sql.select(name).from(city).orderBy(id).fetch(name)).containsExactly("Cork", "Derry", "Ennis");
            assertThat(sql.meta().getTables("city").getFirst().fields())
                    .extracting(column -> column.getName())
                    .containsExactly("id", "name");
        }
    }
}
