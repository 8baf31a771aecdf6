// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.rqlite.api.Verification.State;
import org.rqlite.api.metrics.Counter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Metrics;

/// Counts the results of verifications that this node has learned. Any thread.
public final class VerifyCounters {
    private final Map<State, Counter> rounds = new EnumMap<>(State.class);

    /// Nothing is counted yet.
    ///
    /// @param metrics of the node
    public VerifyCounters(Metrics metrics) {
        var metric = Metric.of(
                "rqlite_verifications_total",
                "Results of verifications of the databases, whichever node has led them.");
        for (var state : State.values()) {
            if (state == State.RUNNING) continue;
            rounds.put(
                    state, metrics.counter(metric.with("outcome", state.name().toLowerCase(Locale.ROOT))));
        }
    }

    void ended(State state) {
        var counter = rounds.get(state);
        if (counter != null) counter.increment();
    }
}
