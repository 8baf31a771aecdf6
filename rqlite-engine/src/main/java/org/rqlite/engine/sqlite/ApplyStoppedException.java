// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// Applying was given up because the node stops. The database is between two entries, so no snapshot may be taken; the
/// next start discards the WAL and applies the log again (A2).
public final class ApplyStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ApplyStoppedException() {
        super("the node is stopping");
    }
}
