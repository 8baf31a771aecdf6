// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.rqlite.api.Verification.Difference;
import org.rqlite.engine.sqlite.ContentPiece;

/// What the pieces of several nodes say, hashed at one entry.
///
/// @param right what a majority of all voters holds; empty if none does
/// @param differing nodes that hold something else than that, or than the leader if there is no majority;
///     sorted
/// @param differences where
record Verdict(Optional<ContentPiece> right, List<String> differing, List<Difference> differences) {
    private static final int DIFFERENCES_MAX = 100;

    /// @param pieces by node; the leader's among them
    /// @param voters all, also those that did not answer
    static Verdict of(Map<String, ContentPiece> pieces, List<String> voters, String leader) {
        var votes = new HashMap<ContentPiece, Integer>();
        for (var voter : voters) if (pieces.containsKey(voter)) votes.merge(pieces.get(voter), 1, Integer::sum);
        var right = votes.entrySet().stream()
                .filter(vote -> 2 * vote.getValue() > voters.size())
                .map(Map.Entry::getKey)
                .findFirst();
        var measure = right.orElseGet(() -> pieces.get(leader));
        if (measure == null) return new Verdict(right, List.of(), List.of());
        var differing = new TreeSet<String>();
        var where = new TreeMap<Integer, List<String>>(); // by the place of the measure's part
        pieces.forEach((node, piece) -> {
            if (piece.equals(measure)) return;
            differing.add(node);
            for (var i = 0; i < measure.parts().size(); i++) {
                if (i >= piece.parts().size()
                        || !measure.parts().get(i).equals(piece.parts().get(i))) {
                    where.computeIfAbsent(i, _ -> new ArrayList<>()).add(node);
                }
            }
        });
        var differences = where.entrySet().stream()
                .limit(DIFFERENCES_MAX)
                .map(entry -> {
                    var part = measure.parts().get(entry.getKey());
                    return new Difference(part.table(), part.after(), part.last(), entry.getValue());
                })
                .toList();
        return new Verdict(right, List.copyOf(differing), differences);
    }
}
