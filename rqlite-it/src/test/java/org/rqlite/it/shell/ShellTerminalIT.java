// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.cluster.Locks;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Prerequisites;

/// The shell as a person uses it, at a node with users and mutual TLS.
@Timeout(300)
class ShellTerminalIT {
    private static Rqlite.Locked locked;
    private static Rqlite admin;

    @TempDir
    static Path folder;

    @BeforeAll
    static void startNode() throws IOException {
        locked = Rqlite.Locked.start(folder, "-tx-idle", "2s");
        admin = locked.as("admin");
        admin.ok("CREATE TABLE people (id INTEGER PRIMARY KEY, \"full name\"); INSERT INTO people VALUES (1, 'Ann')");
    }

    @AfterAll
    static void stopNode() {
        locked.node().close();
    }

    private static void awaitRunning(String text) {
        Eventually.passes(() -> assertThat(admin.ok(".running")).contains(text));
    }

    private static void awaitIdle() {
        Eventually.passes(() -> assertThat(admin.ok(".running")).hasLineCount(1));
    }

    @Test
    void asksForThePasswordCompletesAndRemembers() throws IOException {
        try (var terminal = new Tmux(locked.anonymous().with("-u", "admin"))) {
            terminal.await("Password for admin:").type(Locks.PASSWORD + "\r").await("Connected to https://");
            assertThat(terminal.screen()).doesNotContain(Locks.PASSWORD);

            terminal.prompt().type("sel\t* fro\tpeo\tp\r").await("select * from people p", "...>");
            terminal.type("where p.fu\t!= 'a\\b';\r").await("p.\"full name\" != 'a\\b';", "│  1 │ Ann       │");
            assertThat(terminal.withColors()).contains("32mselect");
            terminal.enter(".mo\tmark\t").await(".mode markdown");
            terminal.enter(".tabels").await("did you mean .tables?");
            terminal.prompt().press("C-d").await("bye~", "exit code 0");
        }
        var history = folder.resolve(".rqlite_history");
        assertThat(history).content().doesNotContain(Locks.PASSWORD);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");

        try (var terminal = new Tmux(admin.withVariable("NO_COLOR", "1"))) {
            terminal.prompt()
                    .press("C-r")
                    .type("people p")
                    .await("!= 'a\\b';")
                    .type("\r")
                    .await("│ Ann");
            terminal.enter("SELECT char(27) || '[31mred', NULL, 'NULL';").await("│ \\x1b[31mred ", "│ NULL │ 'NULL' │");
            assertThat(terminal.withColors()).doesNotContain("\033");
        }
    }

    @Test
    void controlCStopsAStatementAtTheNodeAndKeepsTheTransaction() {
        try (var terminal = new Tmux(admin)) {
            terminal.enter(Rqlite.ENDLESS + ";");
            awaitRunning("RECURSIVE");
            terminal.press("C-c").await("ERR! cancelled");
            awaitIdle();

            terminal.enter("CREATE TABLE never AS " + Rqlite.ENDLESS + ";");
            awaitRunning("never");
            terminal.press("C-c").await("nothing was written");

            terminal.enter("BEGIN; CREATE TABLE kept AS SELECT 7 AS a;").await("*>");
            terminal.enter("INSERT INTO kept " + Rqlite.ENDLESS + ";");
            awaitRunning("INSERT INTO kept");
            terminal.press("C-c").await("ERR! cancelled");
            assertThat(admin.ok(".tables")).doesNotContain("never", "kept");
            terminal.enter("COMMIT;").awaitMatch("(?s).*OK\n\\S+\\d>");
        }
        assertThat(admin.ok("SELECT * FROM kept")).isEqualTo("a\n7\n");
    }

    @Tag("full")
    @Test
    void aTransactionOutlastsAPauseUnlessWhatItReadHasChanged() {
        admin.ok("CREATE TABLE stock AS SELECT 1 AS n");
        try (var terminal = new Tmux(admin)) {
            terminal.enter("BEGIN; UPDATE stock SET n = n + 1; SELECT n FROM stock;")
                    .await("│ 2 │");
            awaitIdle();
            terminal.enter("SELECT n * 2 AS m FROM stock;").await("│ 4 │");
            awaitIdle();
            admin.ok("UPDATE stock SET n = 10");

            terminal.enter("UPDATE stock SET n = 3;").await("The transaction was rolled back.", "!>");
            terminal.enter("DELETE FROM stock;").await("the statement was not run");
            terminal.enter("COMMIT;").await("nothing was committed");
            terminal.enter("SELECT n FROM stock;").await("│ 10 │");
        }
    }

    @Tag("full")
    @Test
    void controlZSuspendsItAndKeepsTheInput() {
        try (var terminal =
                new Tmux(admin.under("bash", "-mc", "\"$@\"; echo suspended; read -r; fg >/dev/null", "bash"))) {
            terminal.prompt().type("SELECT 6").await("SELECT 6").press("C-z").await("suspended");

            terminal.type("\r")
                    .awaitMatch("(?s).*suspended.*SELECT 6")
                    .type(" * 7 AS n;\r")
                    .await("│ 42 │");
        }
    }

    @Test
    void pagesWatchesAndShowsProgress() {
        Prerequisites.program("less");
        try (var terminal = new Tmux(admin)) {
            terminal.enter(Rqlite.numbers(20_000) + ";").await("│ row 1 ").awaitMatch("(?s).*\n:");
            terminal.type("q").enter("SELECT count(*) AS n FROM sqlite_master WHERE name = 'late';");
            terminal.enter(".watch 0.2").await("until Ctrl-C", "│ 0 │");
            admin.ok("CREATE TABLE late (a)");
            terminal.await("│ 1 │").press("C-c");

            var written = folder.resolve("written");
            terminal.record(written);
            terminal.enter(".backup copy.db").await("written successfully");
            terminal.enter(".restore cop\t").await("restored successfully");
            terminal.enter(".export p.csv people").enter(".import p.csv copied").await("Imported 1 row");
            assertThat(terminal.screen()).doesNotContain("█");
            Eventually.passes(
                    () -> assertThat(written).content(UTF_8).contains("Saving ", "Loading █", "Importing █", "100%"));
        }
    }

    @Tag("full")
    @Test
    void anOperatorCancelsTheStatementOfAnotherUser() {
        try (var terminal = new Tmux(locked.as("query"))) {
            terminal.enter(Rqlite.ENDLESS + ";");
            awaitRunning("query@127.0.0.1");

            admin.ok(".cancel " + admin.ok(".running").replaceFirst("(?s).*\n([^,]*),[^,]*,query@.*", "$1"));

            terminal.await("cancelled by an operator");
        }
    }
}
