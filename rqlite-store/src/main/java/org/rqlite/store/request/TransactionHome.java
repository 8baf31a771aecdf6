// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.sqlite.Cancellation;

/// Serves the calls of the transactions that this node is the home of. Any thread; blocks.
@FunctionalInterface
public interface TransactionHome {
    /// Serves a call as [org.rqlite.api.Database#run] does.
    ///
    /// @param request a [org.rqlite.api.TransactionCall] that the gate has let pass
    Served run(Request request, ResultSink results, Cancellation cancellation);
}
