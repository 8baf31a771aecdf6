// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitDelayTest {
    private static final long MILLI = 1_000_000;

    private final CommitDelay commitDelay = new CommitDelay();

    @Test
    void nobodyWaitsUntilOneTried() {
        for (var i = 1; i < CommitDelay.TRY_EVERY; i++) {
            complete(10, 0);
            assertThat(commitDelay.waitNanos(1, 0)).isZero();
            commitDelay.sent(1);
        }
        complete(10, 0);

        assertThat(commitDelay.waitNanos(1, 0)).isEqualTo(4 * MILLI);
    }

    @Test
    void aBatchIsSentWhenAllAnsweredClientsAreBackOrTheLastLatencyHasPassed() {
        comesBack();
        complete(10, 3);

        assertThat(commitDelay.waitNanos(12, MILLI)).isEqualTo(3 * MILLI);
        assertThat(commitDelay.waitNanos(13, MILLI)).isZero();
        assertThat(commitDelay.waitNanos(12, 4 * MILLI)).isZero();
    }

    @Test
    void aLoneClientNeverWaits() {
        comesBack();
        complete(1, 0);

        assertThat(commitDelay.waitNanos(1, 0)).isZero();
    }

    @Test
    void whereWaitingWasInVainFourTimesItEnds() {
        comesBack();
        for (var i = 0; i < 4; i++) {
            complete(10, 3);
            assertThat(commitDelay.waitNanos(4, 0)).isPositive();
            commitDelay.sent(4);
        }
        complete(10, 3);

        assertThat(commitDelay.waitNanos(4, 0)).isZero();
    }

    @Test
    void whereHalfOfThemStaysAwayNobodyWaitsForThem() {
        comesBack();
        for (var i = 0; i < 4; i++) {
            complete(10, 0);
            commitDelay.sent(5);
        }
        complete(10, 0);

        assertThat(commitDelay.waitNanos(5, 0)).isZero();
    }

    @Test
    void oneLotInVainIsNoReasonToEnd() {
        comesBack();
        complete(10, 0);
        commitDelay.sent(1);
        complete(10, 0);

        assertThat(commitDelay.waitNanos(1, 0)).isPositive();
    }

    @Test
    void aLotOfManyNeverWaitsAndNoneLongerThanFourMilliseconds() {
        comesBack();
        commitDelay.completed(50, 30, 100 * MILLI, 0);

        assertThat(commitDelay.waitNanos(63, 0)).isEqualTo(4 * MILLI);
        assertThat(commitDelay.waitNanos(64, 0)).isZero();
    }

    @Test
    void anEntryOfTheNodeItselfMakesNobodyWait() {
        comesBack();
        complete(0, 0);

        assertThat(commitDelay.waitNanos(1, 0)).isZero();
    }

    /// Lets one batch try, with success.
    private void comesBack() {
        for (var i = 0; i < CommitDelay.TRY_EVERY; i++) complete(10, 0);
        commitDelay.sent(10);
    }

    private void complete(int requests, int waiting) {
        commitDelay.completed(requests, waiting, 4 * MILLI, 0);
    }
}
