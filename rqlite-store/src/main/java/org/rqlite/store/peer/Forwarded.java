// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.sqlite.Cancellation;

/// A request that another node forwards, to be served by whoever is handed it, on any thread: results, then the
/// end, once. One call at a time.
public interface Forwarded {
    /// What is to be run.
    ///
    /// @return as its client sent it
    Request request();

    /// Stops the request.
    ///
    /// @return the same object in each call; cancelled when the other node no longer waits
    Cancellation cancellation();

    /// The number under which the other node lists the request as running.
    ///
    /// @return 0 if it did not send one
    long senderNumber();

    /// Sets what runs when the request ends, before the other node hears of that. Call it before serving the request.
    ///
    /// @param action must not block
    void whenEnded(Runnable action);

    /// Takes the results. What does not fit into a message blocks until the other node takes it.
    ///
    /// @return throws [org.rqlite.api.SinkClosedException] if the other node does not take it
    ResultSink results();

    /// It is served. Blocks only if a result did.
    ///
    /// @param served as [org.rqlite.api.Database#run] would return it
    void served(Served served);

    /// It is not.
    ///
    /// @param why a [org.rqlite.api.DatabaseException] is thrown at the other node; anything else leaves the
    ///     request's fate open
    void failed(Throwable why);
}
