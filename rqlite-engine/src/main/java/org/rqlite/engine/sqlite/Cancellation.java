// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Asks one request to stop. Any thread may cancel; the code that runs the request polls.
public final class Cancellation {
    /// The reason for a request whose client no longer waits for it.
    public static final String CLIENT_GONE = "stopped: the client went away";

    private final AtomicReference<@Nullable String> reason = new AtomicReference<>();
    private volatile boolean byOperator;

    /// Creates one that is not cancelled.
    public Cancellation() {}

    /// Makes the request stop soon. Only the first call has an effect.
    ///
    /// @param why the error that the client gets
    public void cancel(String why) {
        reason.compareAndSet(null, why);
    }

    /// The same for an operator, against whose will nothing may be resumed.
    ///
    /// @param why the error that the client gets
    public void cancelAsOperator(String why) {
        byOperator = true;
        cancel(why);
    }

    /// Whether an operator has cancelled the request.
    ///
    /// @return true even if it had been stopped for another reason before
    public boolean isByOperator() {
        return byOperator;
    }

    /// Why the request must stop.
    ///
    /// @return empty while it may go on
    public Optional<String> reason() {
        return Optional.ofNullable(reason.get());
    }
}
