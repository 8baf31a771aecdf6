// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

/// A node that does not start.
public final class StartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Says why.
    ///
    /// @param message what failed, in rqlite's words where it has some
    public StartException(String message) {
        super(message);
    }

    public StartException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }
}
