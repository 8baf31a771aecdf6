// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// A draft has failed unexpectedly. The cause is logged, the drafter is discarded, and the database is
/// unchanged.
public final class DraftFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DraftFailedException(Draft.Stopped outcome) {
        super(outcome.message());
    }

    /// What to tell the client of the request.
    public Draft.Stopped outcome() {
        return new Draft.Stopped(String.valueOf(getMessage()));
    }
}
