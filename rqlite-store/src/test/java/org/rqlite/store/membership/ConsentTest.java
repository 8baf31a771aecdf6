// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.rqlite.store.founding.Identity;

class ConsentTest {
    private static final Identity LOWER = new Identity("n1", new UUID(1, 1));
    private static final Identity SELF = new Identity("n2", new UUID(2, 2));
    private static final Identity HIGHER = new Identity("n3", new UUID(3, 3));

    private final Consent consent = new Consent(SELF);

    @Test
    void oneNodeHasItAtATime() {
        assertThat(consent.give(at(0), HIGHER, 7)).isEmpty();
        assertThat(consent.give(at(1), LOWER, 1)).contains(HIGHER);
        assertThat(consent.seek(at(1))).isEmpty();

        consent.end(HIGHER, 6); // late word of an earlier attempt
        assertThat(consent.give(at(1), LOWER, 1)).contains(HIGHER);

        consent.end(HIGHER, 7);
        assertThat(consent.give(at(1), LOWER, 1)).isEmpty();
    }

    @Test
    void whoeverHasItAndIsHeardOfNoMoreLosesIt() {
        consent.give(at(0), HIGHER, 7);

        assertThat(consent.give(at(2_999), LOWER, 1)).contains(HIGHER);
        assertThat(consent.give(at(3_000), LOWER, 1)).isEmpty();
    }

    @Test
    void i7AnAttemptHoldsTheOwnConsentHoweverLongItTakes() {
        var attempt = consent.seek(at(0)).orElseThrow();
        assertThat(consent.seek(at(60_000))).isEmpty();
        assertThat(consent.give(at(60_000), HIGHER, 1)).contains(SELF);
        assertThat(consent.mayPropose()).isFalse();

        assertThat(consent.answered(attempt, true)).isTrue();
        assertThat(consent.mayPropose()).isTrue();

        consent.end(SELF, attempt);
        assertThat(consent.mayPropose()).isFalse();
    }

    @Test
    void whoStillSeeksItGivesWayToALowerIdOnly() {
        var attempt = consent.seek(at(0)).orElseThrow();

        assertThat(consent.give(at(1), HIGHER, 1)).contains(SELF);
        assertThat(consent.give(at(1), LOWER, 1)).isEmpty();

        assertThat(consent.answered(attempt, true)).isFalse();
        assertThat(consent.mayPropose()).isFalse();
    }

    @Test
    void whoHasThatOfAllGivesWayToNobody() {
        consent.answered(consent.seek(at(0)).orElseThrow(), true);

        assertThat(consent.give(at(1), LOWER, 1)).contains(SELF);
    }

    private static Duration at(int millis) {
        return Duration.ofMillis(millis);
    }
}
