// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.Request;
import org.rqlite.api.Served;
import org.rqlite.testkit.Elapsed;
import org.rqlite.testkit.Eventually;

class WarmUpTest {
    private static final int REQUESTS = 50;
    private static final WarmUp.Pace AT_ONCE = new WarmUp.Pace(Duration.ZERO, 3, REQUESTS);

    @Test
    void readsUntilTheServerIsWarmAndWritesNothing() {
        try (var node = TestNode.start();
                var _ = WarmUp.start(node.address(), node.requests::size, AT_ONCE)) {
            Eventually.await("warm", () -> node.requests.size() >= REQUESTS);

            assertThat(node.requests).allSatisfy(request -> {
                assertThat(request.kind()).isEqualTo(Request.Kind.REQUEST);
                assertThat(request.read().level()).isEqualTo(ConsistencyLevel.WEAK);
                assertThat(request.statements())
                        .singleElement()
                        .satisfies(statement -> assertThat(statement.sql()).startsWith("SELECT "));
            });
        }
    }

    @Test
    void leavesAServerAloneThatClientsHaveWarmed() {
        var looked = new AtomicInteger();
        try (var node = TestNode.start()) {
            LongSupplier answered = () -> {
                looked.incrementAndGet();
                return REQUESTS;
            };
            try (var _ = WarmUp.start(node.address(), answered, AT_ONCE)) {
                Eventually.await("all have looked", () -> looked.get() == 3);
            }
            assertThat(node.requests).isEmpty();
        }
    }

    @Test
    void goesOnWhileNobodyLeads() {
        var refused = new AtomicInteger();
        try (var node = TestNode.start()) {
            node.database.set((_, sink) -> {
                if (refused.incrementAndGet() <= 6) throw new LeaderNotFoundException();
                sink.executed(1, 1, 0);
                return Served.LOCALLY;
            });
            try (var _ = WarmUp.start(node.address(), node.requests::size, AT_ONCE)) {
                Eventually.await("warm", () -> node.requests.size() >= REQUESTS);
            }
        }
    }

    @Tag("alone")
    @Test
    void endsAtOnceWhileItWaitsForAnswers() throws Exception {
        var begun = new CountDownLatch(3);
        var mayEnd = new CountDownLatch(1);
        try (var node = TestNode.start()) {
            node.database.set((_, sink) -> {
                begun.countDown();
                Eventually.await("may end", () -> mayEnd.getCount() == 0);
                sink.executed(1, 1, 0);
                return Served.LOCALLY;
            });
            var warmUp = WarmUp.start(node.address(), node.requests::size, AT_ONCE);
            assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();

            assertThat(Elapsed.of(warmUp::close)).isLessThan(Duration.ofSeconds(4));
            mayEnd.countDown();
        }
    }
}
