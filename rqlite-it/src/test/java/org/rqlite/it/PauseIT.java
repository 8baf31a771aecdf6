// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.disco.testkit.Signals;
import org.rqlite.testkit.Eventually;

/// The machine stands still for longer than an election takes, as a virtual one does that is moved.
@Tag("alone") // it measures time
class PauseIT {
    private static final Duration PAUSE = Duration.ofMillis(2_500);
    private static final Duration NOTICED = Duration.ofSeconds(1); // the consensus layer looks three times a second

    @TempDir
    Path temp;

    @Test
    void aNodeAloneLeadsOnAfterAPause() {
        try (var node = new TestNode(temp.resolve("data")).start()) {
            node.execute("CREATE TABLE t (a INTEGER)");
            var process = ProcessHandle.of(node.pid()).orElseThrow();

            Signals.freeze(process);
            Eventually.pause(PAUSE);
            Signals.thaw(process);

            var gaveUp = Eventually.within(NOTICED, () -> node.log().contains("leads no more"));
            assertThat(gaveUp).as(node.log()).isFalse();
            node.execute("INSERT INTO t VALUES (1)");
            assertThat(node.client().query("SELECT count(*) FROM t")).isEqualTo(List.of(List.of("1")));
        }
    }
}
