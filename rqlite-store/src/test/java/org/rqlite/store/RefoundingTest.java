// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Halt;
import org.rqlite.store.recovery.PickedFile;
import org.rqlite.store.recovery.Refounding;
import org.rqlite.store.wiring.Crashes;

/// A new cluster in an old data folder, from a database file that somebody picked.
@Tag("full")
class RefoundingTest {
    private static final Halt NO_HALT = (reason, message, cause) -> {
        throw new AssertionError(reason + " " + message, cause);
    };

    @TempDir
    Path folder;

    @Test
    void theNodeGoesOnWithTheFileAndTheOldDataAreKept() throws IOException {
        var data = withNode("CREATE TABLE old(x)");
        var before = files(data);
        var file = DatabaseFiles.ofRows(folder.resolve("backup.sqlite"), 300);

        var done = refound(data, new PickedFile(file));

        assertThat(done.nodeId()).isEqualTo("n1");
        assertThat(done.replaced()).isEqualTo(data.resolve("replaced-1"));
        assertThat(files(done.replaced())).containsAllEntriesOf(before);
        assertThat(names(data))
                .containsExactlyInAnyOrder("db", "founding", "lock", "node.json", "raft", "replaced-1", "tmp");
        try (var node = TestNode.started(data)) {
            assertThat(node.query("SELECT count(*) FROM u")).endsWith("row 300");
            assertThat(node.query("SELECT name FROM sqlite_schema")).endsWith("row u");
            node.execute("INSERT INTO u VALUES(301, 'new')");
            node.restart();
            assertThat(node.query("SELECT count(*) FROM u")).endsWith("row 301");
        }
    }

    @Test
    void theOnlyMemberKeepsItsIdIfNodeJsonIsDamaged() throws IOException {
        var data = withNode("CREATE TABLE old(x)");
        Files.writeString(data.resolve("node.json"), "{");

        var done = refound(data, new PickedFile(DatabaseFiles.ofRows(folder.resolve("backup.sqlite"), 3)));

        assertThat(done.nodeId()).isEqualTo("n1");
    }

    @Test
    void takesTheFoldersOwnFileWithTheWalThatACrashLeft() throws IOException {
        Path data;
        try (var node = TestNode.started(folder.resolve("running"))) {
            node.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)");
            node.store.services().cluster().takeSnapshot(TestNode.LONG);
            node.execute("INSERT INTO t VALUES(2)");
            data = folder.resolve("crashed");
            Crashes.crash(node.crashed(data).store);
            node.execute("INSERT INTO t VALUES(3)");
        }

        refound(data, new PickedFile(data.resolve("db/db.sqlite")));

        try (var node = TestNode.started(data)) {
            assertThat(node.query("SELECT count(*) FROM t")).endsWith("row 2");
        }
    }

    @Test
    void aFileThatIsNoWholeDatabaseChangesNothing() throws IOException {
        var data = withNode("CREATE TABLE old(x)");
        var before = files(data);
        var cut = DatabaseFiles.cut(DatabaseFiles.ofRows(folder.resolve("cut.sqlite"), 300), 40_000);
        var text = Files.writeString(folder.resolve("backup.sql"), "CREATE TABLE t(x);".repeat(100));

        for (var file : List.of(cut, text, folder.resolve("missing"), folder)) {
            assertThatThrownBy(() -> refound(data, new PickedFile(file))).isInstanceOf(StoreException.class);
        }

        assertThat(files(data)).containsAllEntriesOf(before);
        assertThat(data.resolve("recovering")).doesNotExist();
        try (var node = TestNode.started(data)) {
            assertThat(node.query("SELECT name FROM sqlite_schema")).endsWith("row old");
        }
    }

    @Test
    void refusesAFolderThatIsInUse() {
        try (var node = TestNode.started(folder.resolve("data"))) {
            var file = DatabaseFiles.ofRows(folder.resolve("backup.sqlite"), 3);

            assertThatThrownBy(() -> refound(node.folder, new PickedFile(file)))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("is in use by process");
        }
    }

    @Test
    void aNewFolderWillDo() {
        var data = folder.resolve("new/data");
        refound(data, new PickedFile(DatabaseFiles.ofRows(folder.resolve("backup.sqlite"), 3)));

        try (var node = TestNode.started(data)) {
            assertThat(node.query("SELECT count(*) FROM u")).endsWith("row 3");
        }
    }

    private Path withNode(String sql) {
        var data = folder.resolve("data");
        try (var node = TestNode.started(data)) {
            node.execute(sql);
        }
        return data;
    }

    private static Refounding.Done refound(Path data, Refounding.Origin origin) {
        return new Refounding(data, Optional.of("n1"), false, StoreConfig.Extensions.NONE).run(origin, NO_HALT);
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /// Length and time of all that a node has written for good.
    private static Map<String, String> files(Path data) throws IOException {
        var found = new TreeMap<String, String>();
        for (var name : new String[] {"db", "raft", "node.json", "founding"}) {
            try (var files = Files.walk(data.resolve(name))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    found.put(
                            data.relativize(file).toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return found;
    }
}
