// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A draft, a redo and the log make the same of a transaction (S18).
class DraftedCommitTest {
    private static final String CONTENT = "SELECT a FROM t";

    private TestEngine db;

    @BeforeEach
    void open(@TempDir Path folder) {
        db = TestEngine.open(folder);
        db.execute("CREATE TABLE t(a)", "CREATE TABLE s(j)", "INSERT INTO s VALUES('1'), ('2'), ('no json')");
    }

    @AfterEach
    void close() {
        db.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 2", "2, 2", "3, 1"})
    void aReadWithinATextStopsAtTheSameRow(int rowsMax, int inserted) {
        var transaction = new TestTransaction(db);
        transaction.run("SELECT random() FROM s; INSERT INTO t VALUES(random())", rowsMax);
        transaction.run("SELECT json(j) FROM s; INSERT INTO t VALUES('after')", rowsMax);

        assertThat(committed(transaction)).hasSize(inserted);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aTextGivesTheSameOnAPinAsInTheDraft(int rowsMax) {
        var text = "SELECT random(), json(j) FROM s; SELECT random()";

        assertThat(TestTransaction.pinned(db, text, rowsMax))
                .isEqualTo(TestEngine.timeless(new TestTransaction(db).run(text, rowsMax)));
    }

    @Test
    void aRedoDoesNotFindTheSavepointOfAnotherCommit() {
        var first = new TestTransaction(db);
        first.run("SAVEPOINT s; INSERT INTO t VALUES(1)");
        var second = new TestTransaction(db, first);
        second.run("INSERT INTO t VALUES(2); ROLLBACK TO s");

        assertThat(new TestTransaction(db, first, second).rows(CONTENT)).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts3", "fts4", "fts5"})
    void theCountersTellOfTheLastWriteToAFullTextTable(String module) {
        db.execute("CREATE VIRTUAL TABLE f USING " + module + "(x)");
        var note = "; INSERT INTO t VALUES(last_insert_rowid() || ' ' || changes());";
        var text = "INSERT INTO f(rowid, x) VALUES(40, 'a'), (41, 'b'), (42, 'c')" + note
                + "UPDATE f SET x = 'd' WHERE rowid > 40" + note + "DELETE FROM f" + note;
        var expected = List.of("42 3", "1 2", "2 3");

        for (var form : List.of("%s", "BEGIN; %s COMMIT")) {
            db.execute(form.formatted(text));
            assertThat(db.rows(CONTENT)).as(form).isEqualTo(expected);
            db.execute("DELETE FROM t");
        }
        var transaction = new TestTransaction(db);
        transaction.run(text);
        assertThat(committed(transaction)).isEqualTo(expected);
    }

    @Test
    void aStatementJournalDoesNotMoveTheLastRowid() {
        db.execute("CREATE VIRTUAL TABLE f USING fts4(x)", "CREATE UNIQUE INDEX i ON t(a)");

        db.transaction("INSERT INTO f(docid, x) VALUES(42, 'a')", "INSERT INTO t VALUES(last_insert_rowid()), (50)");

        assertThat(db.rows(CONTENT)).containsExactly("42", "50");
    }

    @Test
    void theLastRowidOutlastsAFailureLaterInItsText() {
        var transaction = new TestTransaction(db);
        transaction.run("INSERT INTO s VALUES('4'); SELECT json('no')");
        transaction.run("INSERT INTO t VALUES(last_insert_rowid())");

        assertThat(committed(transaction)).containsExactly("4");
    }

    /// What the transaction reads, a redo shows and the commit stores.
    private List<String> committed(TestTransaction transaction) {
        var read = transaction.rows(CONTENT);
        assertThat(new TestTransaction(db, transaction).rows(CONTENT))
                .as("redone")
                .isEqualTo(read);
        transaction.commit();
        assertThat(db.rows(CONTENT)).as("stored").isEqualTo(read);
        return read;
    }
}
