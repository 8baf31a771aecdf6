// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.rqlite.testkit.Eventually;

/// A listener that keeps each event as a line.
final class Heard implements Consumer<NodeEvent> {
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Override
    public void accept(NodeEvent event) {
        lines.add(
                switch (event) {
                    case NodeEvent.LeaderChanged changed ->
                        "leader " + changed.leaderId().orElse("none") + (changed.isLeader() ? ", itself" : "");
                    case NodeEvent.Ready _ -> "ready";
                    case NodeEvent.NotReady notReady -> "not ready: " + notReady.reason();
                    case NodeEvent.Failed failed ->
                        "failed: " + failed.failure().getMessage();
                });
    }

    List<String> lines() {
        return lines;
    }

    /// Waits for a line that begins so, and forgets it and those before it.
    String await(String beginning) {
        Eventually.await(
                Duration.ofMinutes(1),
                () -> beginning + " in " + lines,
                () -> lines.stream().anyMatch(line -> line.startsWith(beginning)));
        while (!lines.getFirst().startsWith(beginning)) lines.removeFirst();
        return lines.removeFirst();
    }
}
