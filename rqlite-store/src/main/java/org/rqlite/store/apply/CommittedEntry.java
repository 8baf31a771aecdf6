// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.rqlite.engine.log.TermIndex;

/// A committed entry on its way into the database.
///
/// @param at its place
/// @param data bytes of an [org.rqlite.engine.log.Entry]; empty for an entry of Raft's own, which only moves
///     the applied index
/// @param batch number of the batch of this process's `Proposer` that the entry carries; 0 for none
/// @param done completed in every case, or Raft would wait for ever
public record CommittedEntry(TermIndex at, ByteBuffer data, long batch, CompletableFuture<@Nullable Void> done) {
    public static CommittedEntry of(TermIndex at, ByteBuffer data, long batch) {
        return new CommittedEntry(at, data, batch, new CompletableFuture<>());
    }
}
