// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Peer;
import org.rqlite.api.RefusedException;
import org.rqlite.api.RunningRequests;
import org.rqlite.api.StatementStatistics;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.read.Leadership;

/// Lists and cancels requests for an operator, asking other nodes where necessary. Any thread; blocks.
public final class ClusterRequests implements RunningRequests {
    private static final int ATTEMPTS_MAX = 20;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final RequestRegistry registry;
    private final Leadership leadership;
    private final Function<String, Optional<String>> addresses;
    private final PeerClient client;
    private final IntSupplier featureLevel;

    /// @param addresses the node-to-node address of a member, by its id; empty if there is no such member
    /// @param featureLevel of the cluster
    public ClusterRequests(
            RequestRegistry registry,
            Leadership leadership,
            Function<String, Optional<String>> addresses,
            PeerClient client,
            IntSupplier featureLevel) {
        this.registry = registry;
        this.leadership = leadership;
        this.addresses = addresses;
        this.client = client;
        this.featureLevel = featureLevel;
    }

    @Override
    public StatementStatistics statistics() {
        return registry.statements().statistics();
    }

    @Override
    public Listing here() {
        return registry.list();
    }

    @Override
    public Listing atLeader(Duration timeout) {
        var leader = leader().orElseThrow(LeaderNotFoundException::new);
        return ask(leader, new Question.Running(), Answer.Running.class, timeout)
                .listing();
    }

    @Override
    public boolean cancel(String id, Duration timeout) {
        var named = TrackedRequest.nodeOf(id).filter(this::isMember);
        if (named.isEmpty()) return false;
        var self = registry.nodeId();
        // the leader comes before the node in the id, which may have failed after it forwarded the request
        var nodes = named.get().equals(self)
                ? Stream.of(self)
                : Stream.of(self, leader().orElse(self), named.get()).distinct();
        return nodes.anyMatch(node -> cancel(node, new Question.Cancel(id), timeout));
    }

    @Override
    public boolean cancel(IdempotencyKey key, Duration timeout) {
        return cancel(registry.nodeId(), new Question.CancelOwn(key), timeout);
    }

    /// Cancels a request on a node, and where that has forwarded it. The node keeps waiting, so its client learns the
    /// outcome.
    private boolean cancel(String node, Question.OfRunning question, Duration timeout) {
        var answer = askToCancel(node, question, timeout);
        var target = answer.forwardedTo();
        // the request may still be on its way there, or its results on their way back
        for (var attempt = 1;
                !target.isEmpty() && !askToCancel(target, question, timeout).found();
                attempt++) {
            if (attempt == ATTEMPTS_MAX) {
                throw new OverloadedException("the request is in transit to or from node " + target + ": try again");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            target = askToCancel(node, question, timeout).forwardedTo();
        }
        return answer.found();
    }

    private Answer.Cancelled askToCancel(String node, Question.OfRunning question, Duration timeout) {
        return ask(node, question, Answer.Cancelled.class, timeout);
    }

    private boolean isMember(String node) {
        return node.equals(registry.nodeId()) || addresses.apply(node).isPresent();
    }

    private Optional<String> leader() {
        if (leadership.role() != Leadership.Role.FOLLOWING) return Optional.of(registry.nodeId());
        return leadership.other().map(Peer::id);
    }

    private <A extends Answer> A ask(String node, Question.OfRunning question, Class<A> expected, Duration timeout) {
        var answer = node.equals(registry.nodeId()) ? registry.answer(question) : askOther(node, question, timeout);
        if (expected.isInstance(answer)) return expected.cast(answer);
        var reason = answer instanceof Answer.Refused(var text) ? text : "unexpected answer";
        if (reason.equals(RefusedException.UNAUTHORIZED)) throw new RefusedException(reason);
        throw cannotAsk(node, reason);
    }

    private Answer askOther(String node, Question question, Duration timeout) {
        if (featureLevel.getAsInt() < Forwarding.TRACKING_LEVEL) {
            throw cannotAsk(
                    node, "a member runs an earlier release; send the request to that node, or upgrade all nodes");
        }
        var address = addresses.apply(node).orElseThrow(() -> cannotAsk(node, "its address is not known"));
        try {
            var heard = client.ask(address, question, timeout);
            if (!heard.isFrom(node)) throw cannotAsk(node, "another node answers at " + address);
            return heard.answer();
        } catch (PeerException e) {
            throw cannotAsk(node, String.valueOf(e.getMessage()));
        }
    }

    private static OverloadedException cannotAsk(String node, String reason) {
        return new OverloadedException("cannot ask node " + node + " about its requests: " + reason);
    }
}
