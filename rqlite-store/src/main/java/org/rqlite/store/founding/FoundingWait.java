// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.founding;

import java.util.List;

/// A founding that this node waits for, and for whom (F5).
///
/// @param plan the founding
/// @param state where this node stands
/// @param silent members not heard of in this process
/// @param unknown ids of members that have lost their disk
/// @param needsPerson whether only a person can decide: the lost members may have acknowledged writes
public record FoundingWait(
        Plan plan, EntryState state, List<Candidate> silent, List<String> unknown, boolean needsPerson) {
    /// Copies the lists.
    public FoundingWait {
        silent = List.copyOf(silent);
        unknown = unknown.stream().sorted().toList();
    }

    /// One line that says cause and cure.
    ///
    /// @return for `/readyz`; lower case, no full stop
    public String line() {
        var names = silent.stream()
                .map(member -> member.id() + " at " + member.address())
                .toList();
        var asked = switch (state) {
            case PREPARED -> "promised to found cluster";
            case ACTIVATED -> "is founding cluster";
            case REFUSED -> "withdrew from founding cluster";
            case DECLINED, DROPPED -> "no longer takes part in founding cluster";
        };
        var line = "this node %s %s".formatted(asked, plan.id());
        if (needsPerson) {
            return ("%s, but these members came back with a different data directory: %s: this node holds no data, so"
                            + " empty its data directory")
                    .formatted(line, String.join(", ", unknown));
        }
        return names.isEmpty() ? line : "%s and waits for %s".formatted(line, String.join(", ", names));
    }
}
