// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.Formation.Roll;

/// Nodes with one list start at any time. Their questions for consent are late, lost and out of order, their views of
/// the list are stale, and the clock jumps past every timer. Nobody joins, so only consent keeps a second cluster away.
class ConsentWalkTest {
    private static final int SEEDS = 12;
    private static final int STEPS = 250;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"1,2", "1,3", "2,4", "2,5", "3,6"})
    void i7NodesThatAreEnoughForTwoClustersFoundOne(int expect, int size) {
        for (var seed = 0; seed < SEEDS; seed++) {
            var walk = new Walk(folder.resolve("seed-" + seed), expect, size, new SplittableRandom(seed));

            for (var step = 0; step < STEPS; step++) walk.step();
            walk.calmDown();

            assertThat(walk.clusters()).as("seed %d", seed).hasSize(1);
        }
    }

    private static final class Walk {
        private final AtomicReference<Duration> clock = new AtomicReference<>(Duration.ZERO);
        private final List<FoundingNode> running = new ArrayList<>();
        private final List<Runnable> underWay = new ArrayList<>();
        private final Path folder;
        private final int expect;
        private final int size;
        private final SplittableRandom random;
        private boolean calm;

        Walk(Path folder, int expect, int size, SplittableRandom random) {
            this.folder = folder;
            this.expect = expect;
            this.size = size;
            this.random = random;
            start();
        }

        void step() {
            var node = running.get(random.nextInt(running.size()));
            switch (random.nextInt(12)) {
                case 0 -> start();
                case 1 -> look(node);
                case 2 -> clock.set(clock.get().plusSeconds(random.nextInt(5)));
                case 3 -> FoundingNode.deliver(running, _ -> true);
                case 4, 5 -> tick(node);
                default -> deliverOne();
            }
        }

        void calmDown() {
            calm = true;
            while (running.size() < size) start();
            for (var turn = 0; turn < 30; turn++) {
                for (var node : running) {
                    while (!underWay.isEmpty()) deliverOne();
                    FoundingNode.deliver(running, _ -> true);
                    look(node);
                    tick(node);
                }
                clock.set(clock.get().plusSeconds(2));
            }
        }

        Set<UUID> clusters() {
            return running.stream()
                    .flatMap(node -> node.group.cluster().stream())
                    .collect(Collectors.toSet());
        }

        private void start() {
            if (running.size() == size) return;
            var id = "n" + random.nextInt(100) + "-" + running.size();
            var node = new FoundingNode(id, folder.resolve(id), expect, clock);
            node.holdsQuestions = true;
            running.add(node);
        }

        /// The node notices some of the others first, so that the sets of founders differ.
        private void look(FoundingNode node) {
            var answering = new ArrayList<String>();
            var stalled = new ArrayList<String>();
            for (var other : running) {
                if (other == node) continue;
                (happens(10) ? stalled : answering).add(other.candidate().address());
                if (calm || random.nextBoolean()) node.host().note(other.candidate());
            }
            node.host().listed(new Roll(size, answering, stalled));
            node.host().note(node.candidate());
        }

        private void tick(FoundingNode node) {
            node.host().tick();
            while (!node.attempts.isEmpty()) ask(node, node.attempts.remove());
        }

        private void ask(FoundingNode node, FoundingNode.Attempt attempt) {
            var answers = new HashMap<String, Optional<String>>();
            var asked = running.stream()
                    .filter(other -> attempt.canvass()
                            .addresses()
                            .contains(other.candidate().address()))
                    .toList();
            for (var other : asked) {
                underWay.add(() -> {
                    var answer = other.host().consent(node.self().greeting(), attempt.number(), true);
                    if (!happens(10)) answers.put(other.candidate().address(), answer);
                });
            }
            underWay.add(() -> conclude(node, attempt, asked, answers));
        }

        private void conclude(
                FoundingNode node,
                FoundingNode.Attempt attempt,
                List<FoundingNode> asked,
                Map<String, Optional<String>> answers) {
            node.host().consented(attempt.number(), attempt.canvass(), answers);
            for (var other : asked) {
                if (!happens(4))
                    underWay.add(() -> other.host().consent(node.self().greeting(), attempt.number(), false));
            }
        }

        private void deliverOne() {
            if (!underWay.isEmpty())
                underWay.remove(happens(3) ? random.nextInt(underWay.size()) : 0)
                        .run();
        }

        private boolean happens(int oneIn) {
            return !calm && random.nextInt(oneIn) == 0;
        }
    }
}
