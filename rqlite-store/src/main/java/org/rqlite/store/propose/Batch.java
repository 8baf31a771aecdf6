// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Bytes;
import org.rqlite.api.DatabaseException;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.apply.UploadFile;

/// What is in flight: the proposals of one entry, or of one large request that goes in pieces (S8, S9).
///
/// Changed under the proposer's lock, or by whoever ended it.
final class Batch {
    static final int ENTRY_BYTES_MAX = 8 << 20;
    static final int PIECE_BYTES = 4 << 20;

    private final long number;
    private final List<Proposal> proposals;
    private final byte[] content;
    private final UUID upload; // names the pieces, if the content is too large for an entry
    private final int pieces;
    private int next; // piece to be proposed next

    private final long startNanos;
    private long progressNanos; // when it was sent, or when entries were last seen being applied
    private boolean drafted;
    private final @Nullable NodeEntry own; // if it is an entry of the node itself

    /// @param number of the first entry; each piece takes one more
    /// @param proposals in the order in which `content` holds them
    Batch(long number, List<Proposal> proposals, byte[] content, UUID upload, long startNanos) {
        this(number, proposals, content, upload, startNanos, null);
    }

    private Batch(
            long number,
            List<Proposal> proposals,
            byte[] content,
            UUID upload,
            long startNanos,
            @Nullable NodeEntry own) {
        this.number = number;
        this.proposals = proposals;
        this.content = content;
        this.upload = upload;
        this.startNanos = startNanos;
        this.progressNanos = startNanos;
        this.own = own;
        this.pieces = content.length <= ENTRY_BYTES_MAX ? 1 : Math.ceilDiv(content.length, PIECE_BYTES);
    }

    /// An entry of the node itself.
    static Batch of(long number, NodeEntry own, long startNanos) {
        return new Batch(number, List.of(), own.content(), new UUID(0, 0), startNanos, own);
    }

    /// How many requests it holds.
    int requests() {
        return proposals.size();
    }

    List<Proposal> proposals() {
        return proposals;
    }

    /// How many entries it takes, each with a number of its own.
    int pieces() {
        return pieces;
    }

    /// Whether nothing else may be in flight: an upload, an entry of the node's own, or drafted requests, which may
    /// change the schema by which the next ones are judged.
    boolean isAlone() {
        return pieces > 1 || proposals.isEmpty() || drafted;
    }

    /// Notes that its requests were drafted.
    Batch drafted() {
        drafted = true;
        return this;
    }

    /// Committed entries are being applied, so the time until now is not the log's fault.
    void applying(long nowNanos) {
        progressNanos = nowNanos;
        for (var proposal : proposals) proposal.running(nowNanos);
    }

    boolean owns(long entryNumber) {
        return entryNumber >= number && entryNumber < number + pieces;
    }

    boolean hasNext() {
        return next < pieces;
    }

    long nextNumber() {
        return number + next;
    }

    /// The bytes of the next entry.
    byte[] nextEntry() {
        var piece = next++;
        if (pieces == 1) return content;
        var from = piece * PIECE_BYTES;
        var to = Math.min(content.length, from + PIECE_BYTES);
        var checksum = UploadFile.checksum(content, from, to - from);
        return EntryCodec.encode(
                new Entry.Chunk(upload, piece, pieces, checksum, Bytes.copyOf(Arrays.copyOfRange(content, from, to))));
    }

    long ageNanos(long nowNanos) {
        return nowNanos - startNanos;
    }

    /// Whether it has been under way for longer than it may.
    boolean isLate(long nowNanos, long usualNanos) {
        var more = own == null ? 0 : own.more().toNanos();
        return nowNanos - progressNanos > usualNanos + more;
    }

    /// Those whose time is over and that have no outcome yet.
    List<Proposal> over(long nowNanos) {
        return proposals.stream()
                .filter(proposal ->
                        proposal.isOver(nowNanos) && !proposal.outcome().isDone())
                .toList();
    }

    void succeed(long index, List<RequestResult> results) {
        if (own != null) {
            var result = results.isEmpty() ? new RequestResult.Answered(List.of()) : results.getFirst();
            own.outcome().complete(new Committed(index, result));
            return;
        }
        if (results.size() != proposals.size()) {
            throw new IllegalStateException(results.size() + " results for " + proposals.size() + " proposals");
        }
        for (var i = 0; i < results.size(); i++) {
            proposals.get(i).outcome().complete(new Committed(index, results.get(i)));
        }
    }

    void fail(DatabaseException why) {
        if (own != null) own.outcome().completeExceptionally(why);
        proposals.forEach(proposal -> proposal.outcome().completeExceptionally(why));
    }
}
