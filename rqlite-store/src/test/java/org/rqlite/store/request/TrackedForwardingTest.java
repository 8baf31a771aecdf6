// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rqlite.store.request.ForwardingTest.blocking;
import static org.rqlite.store.request.ForwardingTest.inBackground;
import static org.rqlite.store.request.ForwardingTest.tracked;
import static org.rqlite.store.request.ForwardingTest.write;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.read.Leadership;
import org.rqlite.store.read.SetLeadership;
import org.rqlite.store.request.ForwardingTest.Count;

/// Forwarding of requests that run long or are cancelled, at each feature level.
class TrackedForwardingTest {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Forwarding.Here NEVER = (_, _) -> {
        throw new AssertionError("must not run here");
    };

    private final Count results = new Count();
    private PeerClient client;
    private volatile int featureLevel = Forwarding.TRACKING_LEVEL;

    @BeforeEach
    void open() {
        client = OtherNode.client();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @ParameterizedTest
    @CsvSource({"3, false, '', ''", "4, true, mary, 192.0.2.7"})
    void theOriginAndAFirmTimeoutTravelFromFeatureLevelFour(int level, boolean firm, String user, String address)
            throws IOException {
        featureLevel = level;
        try (var leader = new OtherNode()) {
            var seen = new CompletableFuture<Request>();
            leader.runner = (request, _) -> {
                seen.complete(request);
                return Served.LOCALLY;
            };

            forwarding(SetLeadership.of(leader), WAIT).run(tracked(firmWrite(0, WAIT)), false, NEVER, results);

            assertThat(seen.join().firmTimeout()).isEqualTo(firm);
            assertThat(seen.join().origin()).isEqualTo(new Origin(user, address));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "20000, true", "20000, false"})
    void aLongWriteIsWaitedForAsLongAsItsLeaderIsFollowed(int padding, boolean stays) throws Exception {
        var begun = new CountDownLatch(1);
        var end = new CountDownLatch(1);
        try (var leader = new OtherNode()) {
            var leadership = SetLeadership.of(leader);
            // makes the connection, so that the short timeout is not spent on that
            forwarding(leadership, WAIT).run(tracked(write()), false, NEVER, results);
            leader.runner = blocking(begun, end);
            var asked = new CountDownLatch(3); // once to find the leader, then only after the timeout
            leadership.asked = asked::countDown;
            var write = tracked(firmWrite(padding, SHORT));
            var call = inBackground(() -> forwarding(leadership, WAIT).run(write, false, NEVER, results));
            assertThat(asked.await(20, TimeUnit.SECONDS)).isTrue();

            if (stays) {
                end.countDown();
                assertThat(call.get(20, TimeUnit.SECONDS))
                        .isEqualTo(Served.LOCALLY.by(leader.peer().raftAddress()));
            } else {
                leadership.other = Optional.empty();
                assertThatThrownBy(() -> call.get(10, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(CommitUnknownException.class)
                        .hasMessageEndingWith("no answer in time");
                end.countDown();
            }
        }
    }

    @Test
    void aCancelledRequestIsNotSent() throws IOException {
        try (var leader = new OtherNode()) {
            var write = tracked(write());
            write.cancellation().cancel(RequestRegistry.BY_OPERATOR);

            assertThatThrownBy(() -> forwarding(SetLeadership.of(leader), WAIT).run(write, false, NEVER, results))
                    .isInstanceOf(RefusedException.class)
                    .hasMessage("stopped: cancelled by an operator");
            assertThat(leader.runs).hasValue(0);
        }
    }

    @Test
    void belowFeatureLevelFourNoOtherNodeIsAskedAboutItsRequests() throws IOException {
        try (var leader = new OtherNode()) {
            var registry = new RequestRegistry(OtherNode.greeting("self"), new SlowLog(Duration.ZERO));
            var address = Optional.of(leader.peer().raftAddress());
            var running = new ClusterRequests(registry, SetLeadership.of(leader), _ -> address, client, () -> 3);

            assertThatThrownBy(() -> running.atLeader(WAIT)).hasMessageContaining("upgrade all nodes");
            assertThatThrownBy(() -> running.cancel(leader.peer().id() + "-0123abcd-1", WAIT))
                    .hasMessageContaining("upgrade all nodes");
            assertThat(running.here().total()).isZero();
            assertThat(leader.questions).hasValue(0);
        }
    }

    private static Request firmWrite(int padding, Duration timeout) {
        var statements = List.of(Statement.of("INSERT INTO t VALUES(1)" + " ".repeat(padding)));
        var origin = new Origin("mary", "192.0.2.7");
        return new Request(
                Request.Kind.EXECUTE,
                statements,
                false,
                ReadPolicy.DEFAULT,
                Duration.ZERO,
                timeout,
                false,
                true,
                origin);
    }

    private Forwarding forwarding(Leadership leadership, Duration wait) {
        return new Forwarding(
                new LeaderSearch(leadership, wait),
                client,
                new ForwardCounters(new Metrics()),
                () -> featureLevel,
                () -> 0);
    }
}
