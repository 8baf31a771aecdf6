// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.rqlite.engine.log.Position;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.ContentPiece;
import org.rqlite.engine.sqlite.ContentRead;
import org.rqlite.store.apply.ContentCheck;

/// The pieces of this node's database that entries of the log had it hash.
public final class HashedPieces implements ContentCheck {
    private static final System.Logger LOG = System.getLogger(HashedPieces.class.getName());
    private static final int KEPT = 8;

    private final BooleanSupplier serving;
    private volatile boolean caughtUp;
    private volatile BooleanSupplier filesAreSound = () -> true;
    private final Map<Long, CompletableFuture<Optional<ContentPiece>>> pieces =
            new LinkedHashMap<>(); // guarded by this

    /// @param serving whether this node has caught up: nobody asks for what it applies again after a start
    public HashedPieces(BooleanSupplier serving) {
        this.serving = serving;
    }

    /// Notices that this node has caught up; called now and then, as it may have no leader when a piece is wanted.
    ///
    /// @param check of the files, without which damage in an index would be missed
    void look(BooleanSupplier check) {
        filesAreSound = check;
        if (!caughtUp) caughtUp = serving.getAsBoolean();
    }

    @Override
    public void begin(TermIndex at, Position from, Supplier<ContentRead> now) {
        look(filesAreSound);
        if (!caughtUp) return;
        var read = open(now);
        var piece = new CompletableFuture<Optional<ContentPiece>>();
        synchronized (this) {
            pieces.put(at.index(), piece);
            while (pieces.size() > KEPT)
                pieces.remove(pieces.keySet().iterator().next());
        }
        // a native step would pin a virtual one's carrier
        var _ = Thread.ofPlatform().name("verify").daemon().start(() -> {
            try {
                var hashed = read.flatMap(begun -> hash(begun, from));
                var needsCheck = hashed.isEmpty() || from.equals(Position.START);
                if (!needsCheck || filesAreSound.getAsBoolean()) piece.complete(hashed);
            } finally {
                piece.complete(Optional.empty());
            }
        });
    }

    private static Optional<ContentRead> open(Supplier<ContentRead> now) {
        try {
            return Optional.of(now.get());
        } catch (RuntimeException e) { // no reason to stop applying
            LOG.log(Level.WARNING, "the database cannot be read to compare it: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<ContentPiece> hash(ContentRead read, Position from) {
        try (read) {
            return read.piece(from);
        }
    }

    /// The piece that an entry asked for.
    ///
    /// @param index of the entry
    /// @return completed with nothing if this node could not hash it, or does not know it any more
    synchronized CompletableFuture<Optional<ContentPiece>> piece(long index) {
        return pieces.getOrDefault(index, CompletableFuture.completedFuture(Optional.empty()));
    }
}
