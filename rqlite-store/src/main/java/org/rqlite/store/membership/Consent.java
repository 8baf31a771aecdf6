// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.rqlite.store.founding.Identity;

/// The consent of the listed nodes, which a node seeks before it proposes to found a cluster (I7).
///
/// Foundings without a common member do not see each other: of six nodes with one command line and
/// `-bootstrap-expect 3`, three and three could each found a cluster. And of four, several could promise themselves to
/// different foundings and wait for each other. So each node consents to one node at a time, itself included.
///
/// Of two nodes that ask each other, one at most proposes, however long anything takes. A node holds its own consent
/// from before it asks until its promise is on its disk, and consents to nobody while that binds it. If it gives way
/// before, its attempt is void. Only the consent given to another node ends by time, since that node may have died; who
/// wants to propose after that must still ask that node itself.
///
/// In memory. Not thread-safe: under the founding lock. Times are of one monotonic clock.
final class Consent {
    private static final Duration HELD_MAX = Duration.ofSeconds(3);

    private final Identity self;
    private Optional<Holder> holder = Optional.empty();
    private long attempts; // of this node

    /// Who has this node's consent.
    ///
    /// @param who that node; this one while it seeks the consent of others
    /// @param attempt of that node
    /// @param since when it was given
    /// @param complete whether it is this node, and all others have consented
    private record Holder(Identity who, long attempt, Duration since, boolean complete) {}

    Consent(Identity self) {
        this.self = self;
    }

    /// Gives this node's consent, unless another has it. One that still seeks gives way to a lower id.
    ///
    /// @return who has it; empty if it was given
    Optional<Identity> give(Duration now, Identity who, long attempt) {
        var other = holder(now).filter(held -> !held.who().equals(who) && !givesWay(held, who));
        if (other.isEmpty()) holder = Optional.of(new Holder(who, attempt, now, false));
        return other.map(Holder::who);
    }

    /// Takes it back from a node that needs it no more.
    void end(Identity who, long attempt) {
        if (holds(who, attempt)) holder = Optional.empty();
    }

    /// Begins to seek the consent of others.
    ///
    /// @return the attempt; empty if one is under way, or this node has consented to another
    OptionalLong seek(Duration now) {
        if (holder(now).isPresent()) return OptionalLong.empty();
        holder = Optional.of(new Holder(self, ++attempts, now, false));
        return OptionalLong.of(attempts);
    }

    /// All have answered.
    ///
    /// @param consented whether nobody objected
    /// @return whether this node may propose now
    boolean answered(long attempt, boolean consented) {
        if (!consented || !holds(self, attempt)) return false; // it may have given way
        holder = holder.map(held -> new Holder(self, attempt, held.since(), true));
        return true;
    }

    /// Whether this node has the consent of all.
    boolean mayPropose() {
        return holder.filter(Holder::complete).isPresent();
    }

    private Optional<Holder> holder(Duration now) {
        return holder.filter(
                held -> held.who().equals(self) || now.minus(held.since()).compareTo(HELD_MAX) < 0);
    }

    private boolean holds(Identity who, long attempt) {
        return holder.filter(held -> held.who().equals(who) && held.attempt() == attempt)
                .isPresent();
    }

    private boolean givesWay(Holder held, Identity who) {
        return held.who().equals(self) && !held.complete() && who.compareTo(self) < 0;
    }
}
