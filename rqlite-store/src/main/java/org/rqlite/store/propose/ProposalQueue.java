// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rqlite.api.OverloadedException;

/// Requests that wait for their place in the log, bounded by count and bytes (I9). Guarded by the proposer's lock.
final class ProposalQueue {
    static final int REQUESTS_MAX = 16_384;
    static final long BYTES_MAX = 256L << 20;
    static final int BATCH_REQUESTS_MAX = 512;
    static final int BATCH_BYTES_MAX = 1 << 20;

    private final ArrayDeque<Proposal> waiting = new ArrayDeque<>();
    private final ArrayDeque<Proposal> parked = new ArrayDeque<>(); // behind a reservation
    private boolean parking;
    private long bytes;

    /// Takes a request; the first always fits, however large.
    ///
    /// @return why it is not queued; nothing if it is
    Optional<OverloadedException> add(Proposal proposal) {
        var size = proposal.request().size();
        if (total() > 0 && !proposal.commits() && (total() >= REQUESTS_MAX || bytes + size > BYTES_MAX)) {
            return Optional.of(
                    new OverloadedException("too many writes wait: " + total() + " requests, " + bytes + " bytes"));
        }
        (parking && !proposal.commits() ? parked : waiting).add(proposal);
        bytes += size;
        return Optional.empty();
    }

    int size() {
        return waiting.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean any(Predicate<Proposal> wanted) {
        return all().anyMatch(wanted);
    }

    /// Takes one out.
    ///
    /// @return whether it still waited
    boolean remove(Proposal proposal) {
        var waited = waiting.remove(proposal) || parked.remove(proposal);
        if (waited) bytes -= proposal.request().size();
        return waited;
    }

    /// Takes those out whose time is over or that were cancelled.
    List<Proposal> takeOver(long nowNanos) {
        var over = all().filter(proposal ->
                        proposal.isOver(nowNanos) || proposal.cancelled().isPresent())
                .toList();
        over.forEach(this::remove);
        return over;
    }

    /// What the next entry can hold: one at least, if any waits.
    List<Proposal> nextBatch() {
        var batch = new ArrayList<Proposal>(Math.min(waiting.size(), BATCH_REQUESTS_MAX));
        var size = 0L;
        for (var proposal : waiting) {
            size += proposal.request().size();
            if (batch.size() == BATCH_REQUESTS_MAX || (!batch.isEmpty() && size > BATCH_BYTES_MAX)) break;
            batch.add(proposal);
        }
        return batch;
    }

    /// Takes these out if they are the first in line, and returns whether they are.
    boolean takeFirst(List<Proposal> proposals) {
        var line = waiting.iterator();
        for (var proposal : proposals) {
            if (!line.hasNext() || !line.next().equals(proposal)) return false;
        }
        for (var i = 0; i < proposals.size(); i++)
            bytes -= waiting.remove().request().size();
        return true;
    }

    List<Proposal> takeAll() {
        var all = all().toList();
        waiting.clear();
        parked.clear();
        bytes = 0;
        return all;
    }

    /// Lets the parked requests join those that may be sent.
    ///
    /// @param parksLater whether those that come later are parked, except for commits
    void unpark(boolean parksLater) {
        waiting.addAll(parked);
        parked.clear();
        parking = parksLater;
    }

    boolean isParking() {
        return parking;
    }

    int parked() {
        return parked.size();
    }

    /// How many requests there are, parked or not.
    int total() {
        return waiting.size() + parked.size();
    }

    Stream<Proposal> all() {
        return Stream.concat(waiting.stream(), parked.stream());
    }
}
