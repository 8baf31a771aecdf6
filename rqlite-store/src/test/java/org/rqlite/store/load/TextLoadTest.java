// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.store.TestNode;

/// SQL texts of any size, loaded in parts.
class TextLoadTest {
    private static final String HEAD = """
            PRAGMA foreign_keys=OFF;
            BEGIN TRANSACTION;
            CREATE TABLE p(id INTEGER PRIMARY KEY);
            CREATE TABLE c(id INTEGER PRIMARY KEY, p REFERENCES p(id), v);
            """;

    @TempDir
    Path folder;

    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.started(Files.createDirectory(folder.resolve("data")));
        node.execute("PRAGMA foreign_keys = ON");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aTextOfManyPartsIsLoadedWithChildrenBeforeParents() {
        var text = new StringBuilder(HEAD);
        for (var i = 0; i < 30_000; i++)
            text.append("INSERT INTO c VALUES(%d,1,'a;b''--%s');\n".formatted(i, "x".repeat(60)));
        text.append("INSERT INTO c VALUES(-1,1,'").append("y".repeat(3 << 20)).append("');\n");
        text.append(
                "INSERT INTO p VALUES(1);\nANALYZE sqlite_schema;\nINSERT INTO sqlite_stat1 VALUES('p',NULL,'9');\n");
        text.append("CREATE TRIGGER t AFTER DELETE ON c BEGIN SELECT 1; SELECT 2; END;\nCOMMIT;\n");

        load(text.toString());

        assertThat(node.query("SELECT count(*) || ' ' || max(length(v)) FROM c"))
                .endsWith("row 30001 3145728");
        assertThat(node.query("SELECT stat FROM sqlite_stat1 WHERE tbl = 'p'")).endsWith("row 1");
        assertThat(node.execute("INSERT INTO c VALUES(-2, 5, 0)")).contains("failed FOREIGN KEY constraint failed");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PRAGMA writable_schema=ON; UPDATE sqlite_master SET sql = 1; | writing to sqlite_schema is not supported: use ALTER TABLE, or load the database as a file",
                "ROLLBACK; -- due to errors | the text ends in ROLLBACK: whoever wrote it met an error",
                "ATTACH 'x' AS y; | ATTACH and DETACH are not supported",
            })
    void whatCannotBeLoadedIsFoundBeforeAnythingIsChanged(String statement, String told) {
        assertThatThrownBy(() -> load(HEAD + statement))
                .isInstanceOf(InvalidDatabaseException.class)
                .hasMessageContaining(told)
                .hasMessageEndingWith("Nothing was changed");

        assertThat(node.query("SELECT count(*) FROM sqlite_schema")).endsWith("row 0");
    }

    @Test
    void anErrorNamesItsPartAndWhatIsLoaded() {
        assertThatThrownBy(() -> load("\n" + HEAD + "INSERT INTO nowhere VALUES(1);\nCOMMIT;"))
                .isInstanceOf(InvalidDatabaseException.class)
                .hasMessage("invalid SQLite data: the part of the text from line 2 on failed: no such"
                        + " table: nowhere; everything before that line was loaded");

        assertThat(node.query("SELECT count(*) FROM sqlite_schema")).endsWith("row 0");
        assertThat(node.execute("CREATE TABLE d(p REFERENCES d(p))")).hasSize(1);
    }

    private void load(String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        node.store.services().loads().load(sink -> sink.piece(bytes, 0, bytes.length), TestNode.LONG);
    }
}
