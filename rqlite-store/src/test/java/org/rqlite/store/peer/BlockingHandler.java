// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.List;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;

/// A handler that runs each forwarded request on a thread of its own.
public interface BlockingHandler extends PeerHandler {
    /// Runs a request, however it came.
    Served run(Greeting from, Request request, ResultSink results);

    @Override
    default Served run(Greeting from, Request request, ResultSink results, RequestHandle handle) {
        return run(from, request, results);
    }

    @Override
    default void run(Greeting from, List<Forwarded> requests) {
        for (var request : requests) {
            var _ = Thread.ofVirtual().name("peer-request").start(() -> {
                try {
                    request.served(run(from, request.request(), request.results()));
                } catch (RuntimeException | Error e) {
                    request.failed(e);
                }
            });
        }
    }
}
