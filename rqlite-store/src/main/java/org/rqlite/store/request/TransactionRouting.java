// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.Peer;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.store.read.ReadLevels;

/// Takes each call of a transaction to its home. A commit goes to the leader, who alone can tell its outcome.
///
/// @param self this node's id
/// @param addresses the node-to-node address of a member, by its id
public record TransactionRouting(
        String self,
        TransactionHome home,
        ReadLevels levels,
        Forwarding forwarding,
        Supplier<List<Member>> members,
        Function<String, Optional<String>> addresses) {
    Served run(TrackedRequest tracked, TransactionCall call, ResultSink results) {
        var request = tracked.request();
        var id = new TransactionId(call.id());
        Forwarding.Here here = (rest, sink) -> home.run(rest, sink, tracked.cancellation());
        if (call.action() == TransactionCall.Action.COMMIT && id.mayWrite())
            return forwarding.run(tracked, false, here, results);
        if (call.action() == TransactionCall.Action.BEGIN_READ
                && levels.levelHere(request.read()) != ConsistencyLevel.WEAK) return here.run(request, results);
        if (call.action().begins()) return forwarding.run(tracked, true, here, results);
        var other = id.isAt(self)
                ? Optional.<Peer>empty()
                : members.get().stream()
                        .map(Member::id)
                        .filter(id::isAt)
                        .findFirst()
                        .flatMap(node -> addresses.apply(node).map(address -> new Peer(node, "", address, true)));
        if (other.isEmpty()) return here.run(request, results);
        try {
            return forwarding.runAt(other.get(), tracked, results);
        } catch (LeaderNotFoundException | NotOpenException _) {
            throw TransactionFailedException.lost("node " + other.get().id()
                    + ", which has the transaction, does not answer; run the transaction again");
        }
    }
}
