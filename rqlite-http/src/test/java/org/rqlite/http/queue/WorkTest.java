// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Statement;
import org.rqlite.security.Credentials;

class WorkTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN",
                "begin immediate",
                " \n/* now */Begin;INSERT INTO t VALUES(1)",
                "INSERT INTO t VALUES(1);SAVEPOINT a",
                "INSERT INTO beginners VALUES(1); savepoint"
            })
    void whatMayLeaveATransactionOpenIsWrittenAlone(String sql) {
        assertThat(Work.of(List.of(Statement.of(sql)), Credentials.ANONYMOUS).alone())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO beginners VALUES('bbb')",
                "UPDATE t SET begin_at=1, a_begin=2, savepoints=3",
                "INSERT INTO rebegin VALUES(1)",
                "b",
                "SAVEPOIN"
            })
    void otherWritesShareABatch(String sql) {
        assertThat(Work.of(List.of(Statement.of(sql)), Credentials.ANONYMOUS).alone())
                .isFalse();
    }
}
