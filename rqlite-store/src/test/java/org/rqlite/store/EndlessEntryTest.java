// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Bytes;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.Halt;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.store.apply.UploadFile;
import org.rqlite.store.inspect.ListedEntry;
import org.rqlite.store.inspect.LogListing;
import org.rqlite.store.recovery.Refounding;
import org.rqlite.store.recovery.StoppedNode;
import org.rqlite.testkit.Eventually;

/// A log that holds a request without an end, in one entry with the requests of other clients.
class EndlessEntryTest {
    private static final String ENDLESS =
            "INSERT INTO t WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT x FROM c WHERE x < 0";
    private static final Halt NO_HALT = (reason, message, cause) -> {
        throw new AssertionError(reason + " " + message, cause);
    };

    @TempDir
    Path data;

    private final List<String> progress = new CopyOnWriteArrayList<>();
    private long endless;

    @BeforeEach
    void writeTheLog() throws IOException {
        try (var node = TestNode.started(data)) {
            node.execute("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)");
        }
        // with VACUUM the first request commits by itself, so the database is then ahead of the applied index
        endless = StoppedLog.append(data, batch("INSERT INTO t VALUES(2); VACUUM", ENDLESS, "INSERT INTO t VALUES(3)"));
        StoppedLog.append(data, batch("INSERT INTO t VALUES(4)"));
    }

    @Test
    void skippingKeepsEveryOtherRequestAlsoWhereOneCameInPieces() throws IOException {
        var large = appendInPieces(batch(ENDLESS));
        appendInPieces(batch("INSERT INTO t VALUES(5)"));

        recover(node(true, endless + ".2", "" + large));

        assertThat(progress)
                .containsSubsequence(
                        "applying request " + endless + ".1 (INSERT INTO t VALUES(2); VACUUM)",
                        "skipping request " + endless + ".2 (" + ENDLESS + ")",
                        "skipping request " + large + ".1 (" + ENDLESS + ")",
                        "applying request " + (large + 2) + ".1 (INSERT INTO t VALUES(5))");
        assertRows("1,2,3,4,5");
    }

    @Test
    void refusesWhatIsNotOnePendingRequestAndChangesNothing() throws IOException {
        var piece = appendInPieces(batch(ENDLESS)) - 1;
        var wal = Files.writeString(data.resolve("db/db.sqlite-wal"), "left by a crash");
        var before = listing();

        refuses("" + endless, """
                the entry holds 3 requests, so name the one to skip:
                  %1$d.1  INSERT INTO t VALUES(2); VACUUM
                  %1$d.2  %2$s
                  %1$d.3  INSERT INTO t VALUES(3)""".formatted(endless, ENDLESS));
        refuses(endless + ".4", "the last request of the entry is " + endless + ".3");
        refuses("999", "the log has no such entry, its last one is " + (piece + 1));
        refuses(
                "2",
                "the snapshot already contains the entries up to %d, so this node does not apply it again"
                        .formatted(LogListing.of(data).snapshotIndex()));
        refuses(
                "" + piece,
                "the entry is not a request (piece: 1 of 2 of a large request, which is listed at its last piece)");

        assertThat(listing()).isEqualTo(before);
        assertThat(wal).hasContent("left by a crash");
        assertThat(data.resolve("replaced-1")).doesNotExist();
    }

    @Test
    void aRecoveryCanBeStoppedInsideTheRequest() {
        var node = node(true);
        var running = CompletableFuture.runAsync(() -> recover(node), Thread.ofPlatform()::start);
        Eventually.await(() -> progress.contains("applying request " + endless + ".2 (" + ENDLESS + ")"));

        node.stop();

        assertThatThrownBy(running::join)
                .cause()
                .isInstanceOf(StoreException.class)
                .hasMessage("interrupted");
        assertThat(data.resolve("recovering")).doesNotExist();
    }

    @Test
    void aStoreClosesInsideTheRequestWithoutAHaltOrASnapshot() throws IOException {
        var snapshot = LogListing.of(data).snapshotIndex();
        var main = Files.readAllBytes(data.resolve("db/db.sqlite"));

        try (var node = new TestNode(data).open()) {
            Eventually.await(() ->
                    node.query(ConsistencyLevel.NONE, "SELECT count(*) FROM t").contains("row 2"));
        }

        assertThat(LogListing.of(data).snapshotIndex()).isBetween(snapshot, endless - 1);
        assertThat(data.resolve("db/db.sqlite")).hasBinaryContent(main);
        recover(node(false, endless + ".2"));
        assertRows("1,2,3,4");
    }

    private void refuses(String skip, String why) {
        assertThatThrownBy(() -> recover(node(false, endless + ".2", skip)))
                .isInstanceOf(StoreException.class)
                .hasMessage("cannot skip " + skip + ": " + why);
    }

    private void assertRows(String rows) {
        try (var node = TestNode.started(data)) {
            assertThat(node.query("SELECT group_concat(x) FROM t"))
                    .last()
                    .asString()
                    .contains(rows);
            assertThat(node.query("SELECT count(*) FROM t")).endsWith("row " + rows.split(",").length);
        }
    }

    private StoppedNode node(boolean verbose, String... skips) {
        var positions = Stream.of(skips)
                .map(text -> LogPosition.parse(text).orElseThrow())
                .toList();
        return new StoppedNode(
                data, new StoppedNode.Options(positions, verbose, progress::add, at -> "skip " + at), List.of());
    }

    private void recover(StoppedNode node) {
        new Refounding(data, Optional.empty(), false, StoreConfig.Extensions.NONE).run(node, NO_HALT);
    }

    private List<ListedEntry> listing() throws IOException {
        var entries = new ArrayList<ListedEntry>();
        LogListing.of(data).read(entries::add);
        return entries;
    }

    /// Returns the index of the last of two pieces.
    private long appendInPieces(Entry entry) throws IOException {
        var bytes = EntryCodec.encode(entry);
        var upload = UUID.randomUUID();
        StoppedLog.append(data, piece(upload, 0, Arrays.copyOfRange(bytes, 0, 10)));
        return StoppedLog.append(data, piece(upload, 1, Arrays.copyOfRange(bytes, 10, bytes.length)));
    }

    private static Entry piece(UUID upload, int number, byte[] content) {
        return new Entry.Chunk(
                upload, number, 2, UploadFile.checksum(content, 0, content.length), Bytes.copyOf(content));
    }

    private static Entry batch(String... texts) {
        return new Entry.Batch(Stream.of(texts)
                .map(sql -> new LoggedRequest(
                        Request.Kind.EXECUTE,
                        List.of(Statement.of(sql)),
                        false,
                        System.currentTimeMillis(),
                        1,
                        Long.MAX_VALUE,
                        Optional.empty()))
                .toList());
    }
}
