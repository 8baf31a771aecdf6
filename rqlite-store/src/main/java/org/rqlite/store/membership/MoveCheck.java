// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rqlite.store.founding.Identity;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.wait.Polling;

/// Tells a member that has moved from a copy of its data directory: only the member's old address has fallen silent
/// (S23). Any thread.
public final class MoveCheck implements AddressBook.Moves {
    /// How long an address that does not answer is waited for.
    static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private static final System.Logger LOG = System.getLogger(MoveCheck.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(250); // a copy calls many times a second

    private final Self self;
    private final PeerClient client;
    private final Set<Identity> checking = ConcurrentHashMap.newKeySet(); // members, which bounds it
    private final Map<Identity, String> reported = new ConcurrentHashMap<>(); // likewise; the address of the last copy

    /// A check that asks nobody yet.
    ///
    /// @param self this node
    /// @param client calls other nodes
    public MoveCheck(Self self, PeerClient client) {
        this.self = self;
        this.client = client;
    }

    @Override
    public void check(AddressBook.Move move, Runnable accept) {
        if (!checking.add(move.who())) return;
        Thread.ofVirtual().name("move-check").start(() -> {
            try {
                if (hasMoved(move)) accept.run();
                else Polling.until(() -> false, PAUSE);
            } finally {
                checking.remove(move.who());
            }
        });
    }

    private boolean hasMoved(AddressBook.Move move) {
        // an earlier start is believed only if it still runs: it is the original of a copy that has ended
        if (!isAt(move.who(), move.from())) return move.isLatest() || isAt(move.who(), move.to());
        if (!move.to().equals(reported.get(move.who())) && move.isFirstHand()) {
            reported.put(move.who(), move.to());
            LOG.log(
                    Level.WARNING,
                    () ->
                            "node %s still answers at %s, so the process at %s is ignored: one of them runs on a copy of the other's data directory"
                                    .formatted(move.who().id(), move.from(), move.to()));
        }
        return false;
    }

    /// An address may lead to a node that no longer advertises it.
    private boolean isAt(Identity who, String address) {
        if (who.equals(self.identity())) return address.equals(self.member().raftAddress());
        try {
            var there =
                    client.ask(address, new Question.Meta(), ANSWER_MAX).from().member();
            return who.equals(new Identity(there.id(), there.incarnation()))
                    && there.raftAddress().equals(address);
        } catch (PeerException _) {
            return false;
        }
    }
}
