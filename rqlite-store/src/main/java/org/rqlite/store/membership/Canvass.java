// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Whom a node asks for their consent to a founding, and what their silence means (I7).
///
/// @param addresses of the nodes to ask
/// @param unanimous whether each must answer, because the listed nodes are enough for two foundings
/// @param stalled entries of the list at which a node may be running that cannot be asked
record Canvass(List<String> addresses, boolean unanimous, List<String> stalled) {
    private static final Duration OPTIONAL_ANSWER_MAX = Duration.ofSeconds(1);
    private static final Duration NEEDED_ANSWER_MAX = Duration.ofSeconds(10);

    Canvass {
        addresses = List.copyOf(addresses);
        stalled = List.copyOf(stalled);
    }

    /// How long the nodes have for their answers.
    Duration patience() {
        return unanimous ? NEEDED_ANSWER_MAX : OPTIONAL_ANSWER_MAX;
    }

    /// Why it is of no use to ask.
    ///
    /// @return for people; empty if it is
    Optional<String> obstacle() {
        return missing(stalled);
    }

    /// What stands against the founding.
    ///
    /// @param answers by address, of the nodes that have answered: what each objects, or empty for its consent
    /// @return for people; empty if nothing does
    Optional<String> objection(Map<String, Optional<String>> answers) {
        return silence(answers)
                .or(() -> addresses.stream()
                        .flatMap(address -> answers.getOrDefault(address, Optional.empty()).stream()
                                .map(reason -> "waiting for the consent of the node at " + address
                                        + " to found a cluster, which says: " + reason))
                        .findFirst());
    }

    /// The objection that nodes have not answered.
    ///
    /// @param answers as for [#objection]
    /// @return for people; empty if all have, or need not
    Optional<String> silence(Map<String, Optional<String>> answers) {
        return missing(addresses.stream()
                .filter(address -> !answers.containsKey(address))
                .toList());
    }

    private Optional<String> missing(List<String> silent) {
        if (!unanimous || silent.isEmpty()) return Optional.empty();
        return Optional.of("waiting for an answer from " + String.join(", ", silent)
                + ", where a node may have founded a cluster, since -bootstrap-expect is no majority of the list:"
                + " make that node answer, or take it off the list and restart this node");
    }
}
