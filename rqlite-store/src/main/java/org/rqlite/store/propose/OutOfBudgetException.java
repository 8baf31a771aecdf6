// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import org.rqlite.engine.sqlite.Draft;

/// A request used up its budget in a draft. Nothing of it was logged.
public final class OutOfBudgetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Draft.OutOfBudget draft;

    OutOfBudgetException(Draft.OutOfBudget draft) {
        super("out of budget", null, false, false);
        this.draft = draft;
    }

    /// How far the request came.
    public Draft.OutOfBudget draft() {
        return draft;
    }
}
