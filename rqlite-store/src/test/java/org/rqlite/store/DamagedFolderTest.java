// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.inspect.Checkup;
import org.rqlite.store.wiring.Crashes;
import org.rqlite.testkit.Eventually;

/// A whole store, real Ratis included, started on folders that a crash or a failing disk left.
@Tag("full")
class DamagedFolderTest {
    private static final String COUNT = "SELECT count(*) FROM t";

    @TempDir
    static Path made;

    @TempDir
    Path temp;

    private Path data; // one snapshot with 10 rows, 20 more in the log, crashed

    @BeforeAll
    static void crash() throws IOException {
        try (var node = TestNode.started(made.resolve("data"))) {
            node.execute("CREATE TABLE t(x)");
            for (var i = 0; i < 10; i++) node.execute("INSERT INTO t VALUES(" + i + ")");
            node.restart();
            for (var i = 10; i < 30; i++) node.execute("INSERT INTO t VALUES('row number " + i + "')");
            copy(made.resolve("data"), made.resolve("crashed"));
        }
        Files.delete(made.resolve("crashed/pid")); // it is this very process
    }

    @BeforeEach
    void copyTheCrashed() throws IOException {
        data = temp.resolve("crashed");
        copy(made.resolve("crashed"), data);
    }

    @Test
    void startsAfterACrashWithEveryRowI1() {
        try (var node = TestNode.started(data)) {
            assertThat(node.query(COUNT)).endsWith("row 30");
        }
    }

    /// From the last row on: an entry of the node itself may follow it.
    @Test
    void cutsAHalfWrittenLastEntryOffRatissLog() throws IOException {
        var log = openSegment();
        var bytes = Files.readAllBytes(log);
        var row = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("row number 29");
        Arrays.fill(bytes, row + 5, bytes.length, (byte) 0);
        Files.write(log, bytes);

        try (var node = TestNode.started(data)) {
            assertThat(node.query(COUNT)).endsWith("row 29");
            node.execute("INSERT INTO t VALUES('after')");
            node.restart();
            assertThat(node.query(COUNT)).endsWith("row 30");
        }
    }

    @Test
    void refusesALogThatIsDamagedBeforeItsEndI1() throws IOException {
        var log = openSegment();
        var bytes = Files.readAllBytes(log);
        bytes[endOf(bytes) / 2] ^= 1;
        Files.write(log, bytes);

        refuses("log file " + log + " is damaged at byte", "\"rqlited recover " + data + "\" makes");
    }

    @Test
    void replaysTheWholeLogIfTheDatabaseIsGone() throws IOException {
        Files.delete(data.resolve("db/CLEAN"));
        Files.delete(data.resolve("db/db.sqlite"));

        try (var node = TestNode.started(data)) {
            assertThat(node.query(COUNT)).endsWith("row 30");
        }
    }

    @Test
    void refusesALogThatStartsLaterWithoutADatabaseS11() throws IOException {
        Files.delete(data.resolve("db/CLEAN"));
        try (var closed = Files.newDirectoryStream(openSegment().getParent(), "log_0-*")) {
            for (var segment : closed) Files.delete(segment);
        }

        refuses("no usable database in " + data.resolve("db"), "\"rqlited recover -from FILE " + data + "\" makes");
    }

    @Test
    void refusesADatabaseWithoutItsLog() throws IOException {
        Files.move(data.resolve("raft"), temp.resolve("elsewhere"));

        refuses("the log is missing", "rqlited recover -from FILE");
    }

    @Test
    void endsItselfWhenTheDatabaseFileHasRottenAndTheNextStartDoesWithoutItA14() throws IOException {
        var file = data.resolve("db/db.sqlite");
        rot(file);
        Files.setLastModifiedTime(file, Files.getLastModifiedTime(data.resolve("db/CLEAN"))); // as if by itself

        var node = new TestNode(data).open();
        Eventually.await(() -> !node.halts.isEmpty());

        assertThat(node.halts.getFirst()).startsWith("CORRUPT " + file + " fails its checksum");
        Crashes.crash(node.store);
        node.halts.clear();
        try (var next = node.start()) {
            assertThat(next.query(COUNT)).endsWith("row 30");
            assertThat(next.query("PRAGMA integrity_check")).endsWith("row ok");
        }
    }

    @Test
    void replaysTheWholeLogIfAnotherProgramFoldedTheWalInAfterACrashI1() throws IOException {
        DatabaseFiles.make(data.resolve("db/db.sqlite"), "SELECT count(*) FROM t"); // the last to close it folds it in
        assertThat(data.resolve("db/db.sqlite-wal")).doesNotExist();

        try (var node = TestNode.started(data)) {
            assertThat(node.query(COUNT)).endsWith("row 30");
        }
    }

    @Test
    void saysHowToGoOnIfTheDatabaseIsNotWhatItWasAndTheLogStartsLaterS11() throws IOException {
        rot(data.resolve("db/db.sqlite"));
        try (var closed = Files.newDirectoryStream(openSegment().getParent(), "log_0-*")) {
            for (var segment : closed) Files.delete(segment);
        }

        refuses("db.sqlite fails its checksum", "\"rqlited recover -from FILE " + data + "\" makes");
        refuses("db.sqlite fails its checksum"); // again, and nothing else
    }

    private static void rot(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        bytes[bytes.length - 30] ^= 1;
        Files.write(file, bytes);
    }

    /// Whatever file it is, the start names it and the cure, a checkup says the same, and neither changes anything.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node.json       | empty  | node.json is damaged
            node.json       | delete | node.json is missing
            founding        | garble | founding is damaged
            raft-meta       | empty  | raft-meta is damaged
            raft-meta       | delete | raft-meta is missing
            raft-meta.conf  | garble | raft-meta.conf is damaged
            log_0-.*        | garble | is damaged at byte
            log_0-.*        | halve  | log_
            log_inprogress.*| garble | is damaged at byte
            """)
    void refusesEachDamagedFileAsACheckupForetells(String name, String harm, String fault) throws IOException {
        var file = find(name);
        var bytes = Files.readAllBytes(file);
        switch (harm) {
            case "delete" -> Files.delete(file);
            case "empty" -> Files.write(file, new byte[0]);
            case "halve" -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
            default -> {
                var at = name.endsWith(".conf") ? 0 : endOf(bytes) / 2;
                Arrays.fill(bytes, at, at + 4, (byte) 0x7f);
                Files.write(file, bytes);
            }
        }
        var before = contents();

        var problems = checkup().start(false);

        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.isFatal()).isTrue();
            assertThat(problem.fault()).contains(fault);
            refuses(problem.fault() + ": " + problem.cure(), "\"rqlited recover " + data + "\" makes");
        });
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aCheckupFindsALostDatabaseAndAWrongFlag() throws IOException {
        assertThat(checkup().start(false)).isEmpty();
        assertThat(checkup().start(true)).singleElement().asString().contains("isFatal=false", "with -fk=false");

        rot(data.resolve("db/db.sqlite"));
        assertThat(checkup().start(false)).as("the log rebuilds it").isEmpty();

        Files.delete(find("log_0-.*"));
        assertThat(checkup().start(false)).singleElement().asString().contains("isFatal=true", "fails its checksum");
    }

    @Test
    void refusesAPurgedLogWithoutItsConfiguration() throws IOException {
        try (var node = TestNode.started(data)) {
            node.restart();
        }
        try (var segments = Files.newDirectoryStream(find("raft-meta").getParent(), "log_*")) {
            for (var segment : segments) Files.delete(segment);
        }
        Files.delete(find("raft-meta.conf"));

        refuses("raft-meta.conf is missing or empty");
    }

    private Checkup checkup() {
        return new Checkup(data, "n1", "127.0.0.1:1", PeerSecurity.none());
    }

    private Path find(String name) throws IOException {
        try (var files = Files.walk(data)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Map<Path, Integer> contents() throws IOException {
        var contents = new TreeMap<Path, Integer>();
        try (var files = Files.walk(data)) {
            for (var file : files.filter(Files::isRegularFile).toList())
                contents.put(file, Arrays.hashCode(Files.readAllBytes(file)));
        }
        return contents;
    }

    @Test
    void refusesAFolderThatIsInUse() {
        try (var _ = TestNode.started(data)) {
            refuses("is in use by process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void refusesAnotherNodeIdS1() throws IOException {
        var file = data.resolve("node.json");
        Files.writeString(file, Files.readString(file).replace("\"n1\"", "\"n7\""));

        refuses("-node-id n1 is not the id of the data directory", "start with -node-id n7");
    }

    private void refuses(String... texts) {
        assertThatThrownBy(() -> TestNode.started(data))
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll(texts);
    }

    private Path openSegment() throws IOException {
        return find("log_inprogress_.*");
    }

    /// Where the zeros of the preallocated rest begin.
    private static int endOf(byte[] segment) {
        var end = segment.length;
        while (segment[end - 1] == 0) end--;
        return end;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
