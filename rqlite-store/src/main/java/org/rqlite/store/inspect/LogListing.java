// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.log.UnknownEntryException;
import org.rqlite.store.LogPosition;
import org.rqlite.store.StoreException;
import org.rqlite.store.apply.CommittedEntry;
import org.rqlite.store.apply.StatementText;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.StoppedDatabase;
import org.rqlite.store.raft.LogReplay;

/// The log in a data directory, read without changing or locking anything. One thread.
public final class LogListing {
    private static final byte[] DATABASE_HEADER = "SQLite format 3\0".getBytes(US_ASCII);

    private final Path raft;
    private final UUID cluster;
    private final long snapshotIndex;
    private Entry.@Nullable Chunk lastPiece; // of the upload that is under way
    private @Nullable ByteArrayOutputStream pieces; // of that upload, unless it is a database file

    private LogListing(Path raft, UUID cluster, long snapshotIndex) {
        this.raft = raft;
        this.cluster = cluster;
        this.snapshotIndex = snapshotIndex;
    }

    /// Finds the log of a node.
    ///
    /// @param dataFolder the node's data directory
    /// @return its log
    /// @throws StoreException if the directory holds no node of a cluster
    /// @throws IOException if it cannot be read
    public static LogListing of(Path dataFolder) throws IOException {
        var cluster = KnownCluster.id(dataFolder)
                .orElseThrow(() -> new StoreException(dataFolder + " holds no data of any cluster"));
        var snapshot = new StoppedDatabase(dataFolder.resolve("db")).snapshotIndex();
        return new LogListing(dataFolder.resolve("raft"), cluster, snapshot + 1);
    }

    /// The cluster that the node belongs to.
    ///
    /// @return its id
    public UUID cluster() {
        return cluster;
    }

    /// The last entry in the snapshot. A start applies only the entries after it.
    ///
    /// @return counted from 1; 0 if there is no snapshot
    public long snapshotIndex() {
        return snapshotIndex;
    }

    /// Reads the whole log. An entry that cannot be decoded is listed as `unreadable`.
    ///
    /// @param entries takes them in order
    /// @throws IOException if the log cannot be read
    public void read(Consumer<ListedEntry> entries) throws IOException {
        endUpload();
        LogReplay.read(raft, cluster, -1, entry -> entries.accept(listed(entry)));
    }

    private ListedEntry listed(CommittedEntry entry) {
        if (!entry.data().hasRemaining()) return other(entry.at(), "raft", "configuration or commit index");
        try {
            return listed(entry.at(), EntryCodec.decode(entry.data()));
        } catch (EntryFormatException | UnknownEntryException e) {
            return other(entry.at(), "unreadable", String.valueOf(e.getMessage()));
        }
    }

    private ListedEntry listed(TermIndex at, Entry entry) {
        return switch (entry) {
            case Entry.Batch(var requests) -> batch(at, requests);
            case Entry.Chunk piece -> piece(at, piece);
            case Entry.Abort(var upload) -> {
                if (lastPiece != null && lastPiece.upload().equals(upload)) endUpload();
                yield other(at, "abort", "the pieces before are given up");
            }
            case Entry.Load load -> other(at, "load", "a file of " + load.bytes() + " bytes replaces the database");
            case Entry.Check _ -> other(at, "check", "the nodes compare their databases");
            case Entry.Founded _ -> other(at, "cluster", "founded");
            case Entry.MemberAnnounced(var member) ->
                other(at, "cluster", "node " + member.id() + " is at " + member.raftAddress());
            case Entry.MemberRemoved removed -> other(at, "cluster", "node " + removed.id() + " is removed");
            case Entry.ForeignKeysSet(var on) -> other(at, "cluster", "-fk=" + on);
            case Entry.RestoreEnded(var failed) ->
                other(at, "cluster", failed ? "restore failed" : "restore succeeded");
            case Entry.SectionSet(var name, var _) -> other(at, "cluster", "new state of " + name);
            case Entry.LevelRaised(var level) -> other(at, "cluster", "feature level " + level);
        };
    }

    /// Follows the applier: a piece counts only if it continues the upload that is under way (S8).
    private ListedEntry piece(TermIndex at, Entry.Chunk piece) {
        var name = (piece.number() + 1) + " of " + piece.of();
        var content = piece.content().toArray();
        if (piece.number() == 0) {
            pieces = isDatabase(content) ? null : new ByteArrayOutputStream();
        } else if (!continuesUpload(piece)) {
            return other(at, "piece", name + " of an upload that was given up or began before this log");
        }
        lastPiece = piece;
        var whole = pieces;
        if (whole == null) return other(at, "piece", name + " of a database file");
        whole.writeBytes(content);
        if (piece.number() + 1 < piece.of()) {
            return other(at, "piece", name + " of a large request, which is listed at its last piece");
        }
        endUpload();
        return listed(at, EntryCodec.decode(ByteBuffer.wrap(whole.toByteArray())));
    }

    private boolean continuesUpload(Entry.Chunk piece) {
        return lastPiece != null
                && lastPiece.upload().equals(piece.upload())
                && lastPiece.number() + 1 == piece.number()
                && lastPiece.of() == piece.of();
    }

    private void endUpload() {
        lastPiece = null;
        pieces = null;
    }

    private static boolean isDatabase(byte[] start) {
        return Arrays.equals(Arrays.copyOf(start, DATABASE_HEADER.length), DATABASE_HEADER);
    }

    private static ListedEntry batch(TermIndex at, List<LoggedRequest> requests) {
        var listed = new ArrayList<ListedEntry.Request>();
        for (var request : requests) {
            listed.add(new ListedEntry.Request(
                    new LogPosition(at.index() + 1, listed.size() + 1),
                    Instant.ofEpochMilli(request.timeMillis()),
                    request.kind(),
                    request.transaction(),
                    request.statements().stream().map(Statement::sql).toList()));
        }
        return new ListedEntry(at.index() + 1, at.term(), "requests", "", listed);
    }

    private static ListedEntry other(TermIndex at, String kind, String description) {
        var shown = StatementText.shown(description, StatementText.LENGTH_MAX);
        return new ListedEntry(at.index() + 1, at.term(), kind, shown, List.of());
    }
}
