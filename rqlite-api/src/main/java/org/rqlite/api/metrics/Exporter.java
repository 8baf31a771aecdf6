// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.metrics;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/// Sends metrics to one collector. The node decides when, and exports from one thread at a time.
public interface Exporter extends AutoCloseable {
    /// The metrics of a node at one moment.
    ///
    /// @param nodeId of the node
    /// @param version of its build
    /// @param start when its counters were zero
    /// @param time when the samples were taken
    /// @param samples all of them
    record Batch(String nodeId, String version, Instant start, Instant time, List<Sample> samples) {
        /// Copies `samples`.
        public Batch {
            samples = List.copyOf(samples);
        }
    }

    /// Sends a batch without retrying, and waits a limited time for the answer. An interrupt ends the wait.
    ///
    /// @param batch what to send
    /// @throws IOException if the collector has not accepted all of it; the message is for the operator
    void export(Batch batch) throws IOException;

    /// Releases threads and connections without blocking. Any thread may call, even during an export.
    @Override
    void close();
}
