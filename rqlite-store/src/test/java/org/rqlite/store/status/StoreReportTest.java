// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreReportTest {
    @Test
    void durationsAndSizesReadAsInRqlite() {
        assertThat(StoreReport.text(Duration.ofMillis(200))).isEqualTo("200ms");
        assertThat(StoreReport.text(Duration.ofSeconds(10))).isEqualTo("10s");
        assertThat(StoreReport.text(Duration.ofMillis(1500))).isEqualTo("1.5s");
        assertThat(StoreReport.text(Duration.ofMinutes(72))).isEqualTo("1h12m0s");
        assertThat(StoreReport.friendly(0)).isEqualTo("0 B");
        assertThat(StoreReport.friendly(8192)).isEqualTo("8.2 kB");
        assertThat(StoreReport.friendly(123_456_789)).isEqualTo("123 MB");
    }
}
