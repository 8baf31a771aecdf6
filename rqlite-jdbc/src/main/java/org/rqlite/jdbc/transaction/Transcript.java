// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transaction;

import java.util.ArrayList;
import java.util.List;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Step;

/// The statements of a transaction so far, each with its receipt (J6).
final class Transcript {
    static final long BYTES_MAX = 64 << 20;

    private static final long PIECE_BYTES = 1 << 20;
    private static final int STEP_BYTES = 160;
    private static final int ARGUMENT_BYTES = 24;

    private final List<List<Step>> pieces = new ArrayList<>();
    private long bytes;
    private long lastPieceBytes;

    /// Adds a statement. Beyond [#BYTES_MAX] it forgets all of them.
    void add(Step step, Receipt receipt) {
        var size = bytes(step);
        bytes += size;
        if (!isComplete()) {
            pieces.clear();
            return;
        }
        if (pieces.isEmpty() || lastPieceBytes + size > PIECE_BYTES) {
            pieces.add(new ArrayList<>());
            lastPieceBytes = 0;
        }
        pieces.get(pieces.size() - 1).add(new Step(step.sql(), step.rowsMax(), receipt));
        lastPieceBytes += size;
    }

    /// Keeps the reads so far out of the call of the first write. There a query would run in a draft, which
    /// does not yield the rows before an error.
    void endPiece() {
        lastPieceBytes = PIECE_BYTES;
    }

    private static long bytes(Step step) {
        long size = (long) STEP_BYTES + step.sql().text().length();
        for (var argument : step.sql().arguments()) {
            size += ARGUMENT_BYTES;
            if (argument instanceof String text) size += text.length();
            if (argument instanceof byte[] blob) size += blob.length;
        }
        return size;
    }

    boolean isComplete() {
        return bytes <= BYTES_MAX;
    }

    /// The statements in order, divided into calls that a node accepts.
    List<List<Step>> pieces() {
        return pieces;
    }
}
