// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.store.raft.Halts;
import org.rqlite.store.raft.Requests;

class StateMachineTest {
    @TempDir
    Path folder;

    private final Halts halts = new Halts();
    private final ListDatabase database = new ListDatabase();
    private StateMachine side;

    @BeforeEach
    void start() {
        side = new StateMachine(
                new EntryApplier(
                        database,
                        new UploadFile(folder),
                        (_, _, _) -> {},
                        InstantSource.system(),
                        new AppliedState(database.recovered())),
                halts);
        add(0, EntryCodec.encode(new Entry.Founded(Requests.founding())));
    }

    @AfterEach
    void close() {
        side.close();
    }

    @Test
    void s5AnEntryOfALaterVersionEndsTheNodeNamingTheVersionItNeeds() {
        var bytes = EntryCodec.encode(batch());
        bytes[0] = EntryCodec.VERSION + 1;

        var item = add(1, bytes);

        assertThat(item.done()).isCompletedExceptionally();
        assertThat(halts.seen)
                .containsExactly("VERSION cannot apply the log at entry 2: "
                        + "entry of version %d needs a later release, this one knows version %d"
                                .formatted(EntryCodec.VERSION + 1, EntryCodec.VERSION));
    }

    @Test
    void a14ADamagedEntryEndsTheNode() {
        add(1, new byte[] {1, 1, 0});

        assertThat(halts.seen).singleElement().asString().startsWith("CORRUPT cannot apply the log");
    }

    @Test
    void a14ABrokenDatabaseEndsTheNodeForItsOwnReason() {
        database.broken = new BrokenDatabaseException(Halt.Reason.DISK, "disk full");

        add(1, EntryCodec.encode(batch()));

        assertThat(halts.seen).singleElement().asString().startsWith("DISK ").endsWith(": disk full");
    }

    @Test
    void aFullDiskNamesTheRequestAndAdvisesToSkipItOnlyIfEveryNodeFails() {
        database.broken = new BrokenDatabaseException(Halt.Reason.DISK, "disk full");
        database.failingStatement = "INSERT\nINTO t";

        add(1, EntryCodec.encode(new Entry.Batch(List.of(Requests.insert("a"), Requests.insert("a")))));

        assertThat(halts.seen).containsExactly("""
                DISK cannot apply the log at request 2.2 (INSERT\\nINTO t): disk full; check this node's disk and \
                memory, and start it again; only if every node fails at this request, stop all nodes, compare their \
                logs with "rqlited log DIRECTORY", and run "rqlited recover -skip 2.2 DIRECTORY" on one of them, \
                which creates a new cluster without this request""");
    }

    @Test
    void aDamagedDatabaseIsNotBlamedOnTheRequest() {
        database.broken = new BrokenDatabaseException(Halt.Reason.CORRUPT, "malformed");
        database.failingStatement = "DELETE FROM t";

        add(1, EntryCodec.encode(batch()));

        assertThat(halts.seen)
                .containsExactly("CORRUPT cannot apply the log at request 2.1 (DELETE FROM t): malformed");
    }

    @Test
    void a14ADiskThatDoesNotTakeTheWalEndsTheNodeOnce() {
        database.broken = new BrokenDatabaseException(Halt.Reason.DISK, "input/output error");

        side.forceWal();
        side.forceWal();

        assertThat(halts.seen).singleElement().asString().startsWith("DISK ").endsWith(": input/output error");
        assertThat(add(1, EntryCodec.encode(batch())).done()).isCompletedExceptionally();
    }

    @Test
    void a14ADefectEndsTheNode() {
        database.broken = new IllegalStateException("never");

        add(1, EntryCodec.encode(batch()));

        assertThat(halts.seen).singleElement().asString().startsWith("DEFECT ");
    }

    @Test
    void afterAFailureNothingIsAppliedOrFoldedAndEveryFutureCompletes() {
        database.broken = new IllegalStateException("never");
        add(1, EntryCodec.encode(batch()));
        database.broken = null;

        var next = add(2, EntryCodec.encode(batch()));

        assertThat(next.done()).isCompletedExceptionally();
        assertThat(database.requests).isEmpty();
        assertThat(side.applied().at().index()).isZero();
        assertThat(side.snapshot()).isEqualTo(OptionalLong.empty());
        assertThat(halts.seen).hasSize(1);
    }

    private CommittedEntry add(long index, byte[] bytes) {
        var item = CommittedEntry.of(new TermIndex(1, index), ByteBuffer.wrap(bytes), 0);
        side.add(item, true);
        return item;
    }

    private static Entry batch() {
        return new Entry.Batch(List.of(Requests.insert("a")));
    }
}
