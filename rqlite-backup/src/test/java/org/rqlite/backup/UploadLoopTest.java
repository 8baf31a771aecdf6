// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadLoopTest {
    @ParameterizedTest
    @CsvSource({"1, 3600, 1", "4, 3600, 8", "1000, 3600, 600", "1000, 300, 300", "1000, 1, 30"})
    void thePauseAfterAFailureDoublesUpToABound(int failures, int intervalSeconds, int pauseSeconds) {
        assertThat(UploadLoop.retryAfter(failures, Duration.ofSeconds(intervalSeconds)))
                .hasSeconds(pauseSeconds);
    }
}
