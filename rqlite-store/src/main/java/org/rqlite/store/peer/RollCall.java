// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.rqlite.security.PeerSecurity;

/// Asks several nodes the same question at once, as a [stranger][Greeting#stranger()]. For one thread.
public final class RollCall implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5); // the first call of a process takes seconds

    private final PeerClient client;

    /// Dials nobody yet.
    ///
    /// @param route the address to dial for an address of a node
    public RollCall(UnaryOperator<String> route, PeerSecurity security) {
        client = PeerClient.open(Greeting::stranger, PeerLimits.DEFAULT, route, security);
    }

    /// What came back, by address.
    ///
    /// @param heard the answers
    /// @param silent why there is none
    public record Replies(SortedMap<String, Heard> heard, SortedMap<String, String> silent) {}

    /// Asks, and waits five seconds at most.
    public Replies ask(Collection<String> addresses, Question question) {
        Map<String, CompletableFuture<Heard>> calls = new TreeMap<>();
        for (var address : addresses) calls.computeIfAbsent(address, _ -> client.asking(address, question, TIMEOUT));
        var replies = new Replies(new TreeMap<>(), new TreeMap<>());
        calls.forEach((address, call) -> {
            try {
                replies.heard().put(address, call.join());
            } catch (CompletionException e) {
                var cause = e.getCause() == null ? e : e.getCause();
                replies.silent().put(address, String.valueOf(cause.getMessage()));
            }
        });
        return replies;
    }

    @Override
    public void close() {
        client.close();
    }
}
