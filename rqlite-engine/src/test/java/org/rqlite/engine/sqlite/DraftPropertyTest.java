// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.testkit.Tier;

/// A leader, which drafts every request before it applies it, and a follower give the same answers and hold the same
/// database (I2, S16).
class DraftPropertyTest {
    private static final Duration NEVER = Duration.ofHours(1);

    @TempDir
    Path folder;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("rqlite.seeds", Tier.choose(6, 100)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void draftsLeaveNoTrace(int seed) throws IOException {
        try (var leader = open("leader", seed);
                var follower = open("follower", seed)) {
            var requests = new RandomRequests(seed).next(100);
            var answers = new ArrayList<List<StatementResult>>();
            while (answers.size() < requests.size()) {
                var next = requests.subList(answers.size(), Math.min(requests.size(), answers.size() + 7));
                var draft = leader.engine
                        .drafts()
                        .run(next.stream().map(DraftPropertyTest::unlimited).toList());
                // one that has used up its budget is applied too, so that both get the same requests
                var count = draft instanceof Draft.Ended ended ? ended.requests() : 1;
                leader.apply(next.subList(0, count)).forEach(result -> answers.add(TestEngine.results(result)));
            }

            assertThat(answers)
                    .as("seed %s", seed)
                    .isEqualTo(follower.apply(requests).stream()
                            .map(TestEngine::results)
                            .toList());
            assertThat(leader.dump()).as("seed %s", seed).isEqualTo(follower.dump());
            assertThat(leader.engine.connectionState()).isEqualTo(follower.engine.connectionState());
        }
    }

    private TestEngine open(String name, int seed) throws IOException {
        var own = Files.createDirectory(folder.resolve(name));
        var engine = TestEngine.open(own, ConnectionState.founding(seed % 2 == 0), 512);
        engine.execute(RandomRequests.SCHEMA);
        if (seed % 4 == 0) engine.execute(RandomRequests.DEFERRED_TABLE);
        if (seed % 3 == 0) engine.execute(RandomRequests.VIRTUAL_TABLE);
        return engine;
    }

    private static DraftRequest unlimited(LoggedRequest request) {
        return new DraftRequest(request, NEVER, NEVER, 1L << 40, Optional::empty);
    }
}
