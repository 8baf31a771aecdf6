// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// A [NodeTransaction] is gone. It has written nothing and never will, so its statements can run in a new one.
public final class LostException extends SQLException {
    private static final long serialVersionUID = 1;

    /// Never reaches the application, except as a cause.
    public LostException(String message, @Nullable Throwable cause) {
        super(message, "08006", cause);
    }
}
