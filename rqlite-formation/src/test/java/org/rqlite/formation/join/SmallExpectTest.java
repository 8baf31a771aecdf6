// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallExpectTest {
    @ParameterizedTest
    @CsvSource({
        "0, a:1 b:1 c:1, false",
        "1, a:1, false",
        "1, a:1 a:1, false",
        "1, a:1 b:1, true",
        "2, a:1 b:1 c:1, false",
        "2, a:1 b:1 c:1 d:1, true",
        "3, a:1 b:1 c:1 d:1 e:1, false",
        "2, 10.0.0.1:1 10.0.0.2:1 10.0.0.3:1 [fd00::1]:1 [fd00::2]:1 [fd00::3]:1, false",
        "1, 10.0.0.1:1 10.0.0.2:1 [fd00::1]:1 [fd00::2]:1, true"
    })
    void warnsIfTheListHasRoomForTwoFoundings(int expect, String list, boolean warns) {
        var targets = Configs.boot(expect, list.split(" ", -1)).targets();

        assertThat(SmallExpect.of(expect, targets).isPresent()).isEqualTo(warns);
    }
}
