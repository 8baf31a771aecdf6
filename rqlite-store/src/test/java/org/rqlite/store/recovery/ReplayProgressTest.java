// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.rqlite.store.LogPosition;
import org.rqlite.store.apply.ApplyPosition;

class ReplayProgressTest {
    @Test
    void reportsEveryFiveSecondsAndNamesTheCommandForALongRequestOnce() {
        var lines = new ArrayList<String>();
        var progress =
                new ReplayProgress(new StoppedNode.Options(List.of(), false, lines::add, at -> "skip " + at), 20, 0);

        for (var second = 1; second <= 18; second++) {
            var position = new ApplyPosition(new LogPosition(Math.min(second, 7), 2), "VACUUM");
            progress.look(Optional.of(position), Duration.ofSeconds(second).toNanos());
        }

        assertThat(String.join("\n", lines)).isEqualTo("""
                applying entry 5 of 20
                applying entry 7 of 20
                applying entry 7 of 20: request 7.2 (VACUUM) has been running for 5 s
                If it does not end, stop this command and leave the request out:
                  skip 7.2
                applying entry 7 of 20: request 7.2 (VACUUM) has been running for 10 s""");
    }
}
