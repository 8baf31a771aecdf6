// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `rqlited recover`, where a node has lost its database and nobody else has it.
class RecoverIT {
    @TempDir
    Path temp;

    @Test
    void theOnlyNodeGoesOnAfterAnotherProgramFoldedTheWalInS11() throws Exception {
        try (var node = new TestNode(temp.resolve("data"), "-fk")) {
            node.start().client().execute("CREATE TABLE t(x)");
            node.execute("INSERT INTO t VALUES(1)");
            node.terminate();
            node.start().client().execute("INSERT INTO t VALUES(2)");
            node.crash();
            purge(node.data().resolve("raft"));
            var file = node.data().resolve("db/db.sqlite");
            lookInto(file);

            for (var start = 0; start < 2; start++) {
                var before = node.log().length();
                assertThat(node.launch().awaitExit()).isEqualTo(1);
                assertThat(node.log().substring(before))
                        .contains("\"rqlited recover -from FILE " + node.data() + "\" makes");
            }
            assertThat(recover("-from", file.toString(), node.data().toString()))
                    .startsWith("0 ")
                    .contains("the only one of a new cluster", "in " + node.data() + "/replaced-1:");

            node.start();
            assertThat(node.client().query("SELECT x FROM t ORDER BY x"))
                    .isEqualTo(List.of(List.of("1"), List.of("2")));
            node.execute("INSERT INTO t VALUES(3)");
            assertThat(recover("-from", file.toString(), node.data().toString()))
                    .startsWith("1 nothing was changed: ")
                    .contains("belongs to a running node, process " + node.pid());
        }
    }

    @Test
    void saysWhatItIsForAndWhatIsMissing() throws Exception {
        assertThat(recover("-h")).startsWith("0 usage: rqlited recover [-from FILE]");
        assertThat(recover(temp.toString()))
                .isEqualTo("1 nothing was changed: " + temp + " holds no data of any cluster\n");
        assertThat(recover("-skip", "7,0.1", "a"))
                .startsWith("2 -skip takes INDEX or INDEX.N, both from 1, not \"0.1\"");
        assertThat(recover("-skip=7", "-from", "a", "b")).startsWith("2 -from does not apply the log");
        assertThat(recover("-from", "a")).startsWith("2 name one data directory");
        assertThat(recover("-from", temp.resolve("none").toString(), temp.toString()))
                .isEqualTo("1 nothing was changed: " + temp.resolve("none") + " is no file\n");
    }

    /// Deletes what a snapshot would have covered.
    private static void purge(Path raft) throws IOException {
        try (var files = Files.walk(raft)) {
            for (var file : files.toList()) {
                if (file.getFileName().toString().startsWith("log_0-")) Files.delete(file);
            }
        }
    }

    private static void lookInto(Path file) throws SQLException {
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = database.createStatement()) {
            statement.execute("SELECT count(*) FROM t");
        }
    }

    /// Exit status and what was printed.
    private static String recover(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(TestNode.launcher().toString(), "recover"));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var out = process.inputReader()) {
            var text = out.readAllAsString();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            return process.exitValue() + " " + text;
        }
    }
}
