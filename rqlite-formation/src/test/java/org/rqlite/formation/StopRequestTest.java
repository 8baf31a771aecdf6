// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StopRequestTest {
    private final StopRequest stop = new StopRequest();

    @Test
    void nothingComesByItself() {
        assertThat(stop.await(Duration.ofMillis(1))).isFalse();
    }

    @Test
    void aRequestIsRememberedHoweverEarlyItComes() {
        stop.request();

        assertThat(stop.await(Duration.ofMillis(0))).isTrue();
    }

    @Test
    void aSecondRequestChangesNothing() {
        stop.request();
        stop.request();

        assertThat(stop.await(Duration.ofMillis(0))).isTrue();
    }

    @Test
    void interruptingTheThreadMeansStop() {
        Thread.currentThread().interrupt();

        assertThat(stop.await(Duration.ofDays(1))).isTrue();
        assertThat(Thread.interrupted()).isTrue();
    }
}
