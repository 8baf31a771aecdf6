// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.util.List;
import java.util.Optional;
import org.rqlite.api.Formation.Roll;

/// The warning that `-bootstrap-expect` is no majority of the list, for the log and the doctor (I7).
///
/// @param expect the flag
/// @param nodes how many the list names
public record SmallExpect(long expect, int nodes) {
    /// Judges a list.
    ///
    /// @param expect the flag
    /// @param targets the list
    /// @return empty if there is nothing to warn of
    public static Optional<SmallExpect> of(long expect, List<JoinTarget> targets) {
        // DNS names a node that has addresses of both families twice
        var hosts = targets.stream()
                .distinct()
                .map(target -> target.address().host())
                .toList();
        var six = (int) hosts.stream().filter(host -> host.contains(":")).count();
        var four = (int) hosts.stream().filter(host -> host.matches("[0-9.]+")).count();
        var nodes = six == four ? hosts.size() - six : hosts.size();
        return Roll.allowsTwoFoundings(expect, nodes) ? Optional.of(new SmallExpect(expect, nodes)) : Optional.empty();
    }

    /// What is wrong.
    ///
    /// @return lower case, no full stop
    public String cause() {
        return ("-bootstrap-expect %d is no majority of the %d listed nodes, so new nodes that cannot reach the others"
                        + " found a second cluster")
                .formatted(expect, nodes);
    }

    /// What to do.
    ///
    /// @return lower case, no full stop
    public String cure() {
        return "set -bootstrap-expect to at least " + (nodes / 2 + 1) + " on all nodes";
    }
}
