// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.rqlite.store.founding.Candidate;
import org.rqlite.store.founding.FoundingMessage;
import org.rqlite.store.founding.Identity;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;

/// Sends the messages of foundings, each on a thread of its own, so many at a time; more are dropped, which a
/// founding bears.
final class FoundingMessages implements FoundingHost.Post {
    private static final System.Logger LOG = System.getLogger(FoundingMessages.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration GRACE = Duration.ofSeconds(1); // for a call that outlives its own deadline
    private static final int UNDER_WAY_MAX = 256; // (I9)

    private final PeerClient client;
    private final Semaphore places = new Semaphore(UNDER_WAY_MAX);

    FoundingMessages(PeerClient client) {
        this.client = client;
    }

    @Override
    public void send(Candidate to, FoundingMessage message, FoundingHost host) {
        if (!places.tryAcquire()) return;
        Thread.ofVirtual().name("founding-message").start(() -> {
            try {
                deliver(to, message, host);
            } finally {
                places.release();
            }
        });
    }

    @Override
    public void seekConsent(long attempt, Canvass canvass, FoundingHost host) {
        var answers = new ConcurrentHashMap<String, Optional<String>>();
        var patience = canvass.patience();
        var calls = canvass.addresses().stream()
                .map(address -> client.asking(address, new Question.Consent(attempt, true), patience)
                        .orTimeout(patience.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS)
                        .handle((heard, _) -> {
                            if (heard != null) answers.put(address, objection(heard.answer()));
                            return address;
                        }))
                .toArray(CompletableFuture<?>[]::new);
        Thread.ofVirtual().name("founding-consent").start(() -> {
            CompletableFuture.allOf(calls).join();
            host.consented(attempt, canvass, answers);
            for (var address : canvass.addresses()) {
                var _ = client.asking(address, new Question.Consent(attempt, false), patience);
            }
        });
    }

    private static Optional<String> objection(Answer answer) {
        return switch (answer) {
            case Answer.Done _ -> Optional.empty();
            case Answer.Refused(var reason) -> Optional.of(reason);
            case Answer other -> Optional.of(other.toString());
        };
    }

    private void deliver(Candidate to, FoundingMessage message, FoundingHost host) {
        try {
            var heard = client.ask(to.address(), new Question.Found(message), TIMEOUT);
            var from = heard.from().member();
            switch (heard.answer()) {
                case Answer.Founding(var reply) ->
                    reply.ifPresent(r -> host.told(new Identity(from.id(), from.incarnation()), r));
                case Answer.Refused(var reason) ->
                    LOG.log(Level.WARNING, () -> "node %s at %s refused: %s".formatted(to.id(), to.address(), reason));
                case Answer answer ->
                    LOG.log(Level.WARNING, () -> "node %s at %s answered %s".formatted(to.id(), to.address(), answer));
            }
        } catch (PeerException e) {
            LOG.log(Level.DEBUG, () -> "no answer to a founding message: " + e.getMessage());
        }
    }
}
