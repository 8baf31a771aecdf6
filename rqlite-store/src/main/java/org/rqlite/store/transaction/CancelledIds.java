// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.store.propose.DraftLoop;

/// The last transactions that an operator has ended here. Without them a client would hear `lost`, and resume (T9). Any
/// thread.
final class CancelledIds {
    private final SequencedSet<String> ids = new LinkedHashSet<>(); // guarded by this object's monitor

    /// What their clients are told.
    static TransactionFailedException fault() {
        return new TransactionFailedException(
                ErrorCode.CANCELLED,
                Transaction.INTERRUPT,
                "the transaction was cancelled by an operator" + DraftLoop.NOTHING_WRITTEN);
    }

    synchronized void add(String id) {
        ids.add(id);
        if (ids.size() > Transactions.OPEN_MAX) ids.removeFirst();
    }

    synchronized boolean contains(String id) {
        return ids.contains(id);
    }
}
