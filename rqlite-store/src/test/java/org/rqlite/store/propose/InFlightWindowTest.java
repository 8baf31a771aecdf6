// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.propose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InFlightWindowTest {
    private static final long MILLI = 1_000_000;

    private final InFlightWindow window = new InFlightWindow();

    @Test
    void oneAtATimeUntilTheWayIsKnownToBeLong() {
        assertThat(window.waitNanos(0, 0)).isZero();
        window.sent(0);
        complete(63, 20 * MILLI);

        assertThat(window.waitNanos(1, 100 * MILLI)).isEqualTo(InFlightWindow.NEVER);
        assertThat(window.waitNanos(0, 100 * MILLI)).isZero();
    }

    @Test
    void onALongWayFourGoInEvenDistances() {
        complete(64, 20 * MILLI);
        window.sent(0);

        assertThat(window.waitNanos(1, 2 * MILLI)).isEqualTo(3 * MILLI);
        assertThat(window.waitNanos(3, 5 * MILLI)).isZero();
        assertThat(window.waitNanos(4, 100 * MILLI)).isEqualTo(InFlightWindow.NEVER);
    }

    @Test
    void aBusyProcessorIsNoLongWay() {
        complete(63, 50 * MILLI);
        complete(1, 2 * MILLI); // the shortest latency decides

        assertThat(window.waitNanos(1, 0)).isEqualTo(InFlightWindow.NEVER);
    }

    @Test
    void aWayThatBecameShortIsNoticed() {
        complete(64, 20 * MILLI);
        complete(64, MILLI);

        assertThat(window.waitNanos(1, 100 * MILLI)).isEqualTo(InFlightWindow.NEVER);
    }

    private void complete(int entries, long nanos) {
        for (var i = 0; i < entries; i++) window.completed(nanos);
    }
}
