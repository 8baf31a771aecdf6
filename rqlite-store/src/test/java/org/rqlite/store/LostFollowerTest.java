// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.store.wait.Polling;

/// What a node that is gone costs the one that leads.
@Tag("full")
class LostFollowerTest {
    private static final int LOOKS = 3_000;

    @Test
    void theLeaderLooksForItNowAndThenAndNotAllTheTime(@TempDir Path folder) {
        var cluster = new RaftCluster(folder);
        cluster.times = new StoreConfig.Raft(
                Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofMinutes(1), Duration.ofMillis(50));
        try (cluster) {
            var lost = cluster.founded(3).followers().getFirst();
            var sender = sender(cluster.leader(), lost);
            lost.crash();

            var running = new int[1];
            var looks = new int[1];
            Polling.until(
                    () -> {
                        if (sender.getState() == Thread.State.RUNNABLE) running[0]++;
                        return ++looks[0] == LOOKS;
                    },
                    RaftMember.LONG);

            assertThat(sender.isAlive()).isTrue();
            assertThat(running[0]).isLessThan(LOOKS / 10);
        }
    }

    @Test
    void theLeaderNamesItInTheLogAndSaysWhenItIsBack(@TempDir Path folder) {
        try (var cluster = new RaftCluster(folder).founded(3);
                var log = new TakenLog("org.rqlite.store.raft.FollowerWatch")) {
            var lost = cluster.followers().getFirst();
            var named = "node %s at %s "
                    .formatted(
                            lost.id,
                            cluster.address(cluster.leader().id, lost.id).orElseThrow());

            lost.crash();
            assertThat(Polling.until(() -> log.about(named).size() == 1, RaftMember.LONG))
                    .isTrue();
            lost.start();
            assertThat(Polling.until(() -> log.about(named).size() == 2, RaftMember.LONG))
                    .isTrue();

            assertThat(log.about(named).getFirst()).matches("WARNING: has not answered for \\d+ s");
            assertThat(log.about(named).getLast()).matches("INFO: answers again, after \\d+ s");
        }
    }

    private static Thread sender(RaftMember leader, RaftMember follower) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(leader.id + "@"))
                .filter(thread -> thread.getName().contains("->" + follower.id + "-"))
                .findFirst()
                .orElseThrow();
    }
}
