// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.rqlite.api.disco.HostPort;
import org.rqlite.testkit.Eventually;

class KnownNamesTest {
    private static final HostPort NAME = new HostPort("node", 7);
    private static final List<InetSocketAddress> OLD = at("127.0.0.1");
    private static final List<InetSocketAddress> NEW = at("127.0.0.2");

    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final KnownNames names =
            new KnownNames(this::dns, nanos::get, (level, text) -> logged.add(level + " " + text));
    private volatile CompletableFuture<List<InetSocketAddress>> answer = CompletableFuture.completedFuture(OLD);

    @Test
    void aNameThatMovesIsFollowed() {
        assertThat(names.sockets(NAME)).isEqualTo(OLD);

        answer = CompletableFuture.completedFuture(NEW);

        Eventually.passes(() -> assertThat(names.sockets(NAME)).isEqualTo(NEW));
        assertThat(logged).isEmpty();
    }

    @Test
    void theLastAnswerStandsInForFailuresOfWhichTheLogTellsOnce() {
        assertThat(names.sockets(NAME)).isEqualTo(OLD);

        answer = CompletableFuture.completedFuture(List.of());
        Eventually.await(() -> {
            assertThat(names.sockets(NAME)).isEqualTo(OLD);
            return asked.get() > 5;
        });
        answer = CompletableFuture.completedFuture(NEW);

        Eventually.passes(() -> {
            assertThat(names.sockets(NAME)).isEqualTo(NEW);
            assertThat(logged)
                    .containsExactly(
                            "WARNING DNS does not resolve node, using its last address 127.0.0.1: node: no answer",
                            "INFO DNS resolves node again, to 127.0.0.2");
        });
    }

    @Test
    void i9AResolverThatHangsIsAskedOnceAndItsLateAnswerIsKept() {
        assertThat(names.sockets(NAME)).isEqualTo(OLD);
        var late = new CompletableFuture<List<InetSocketAddress>>();
        answer = late;

        assertThat(names.sockets(NAME)).isEqualTo(OLD);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        for (var i = 0; i < 100; i++) assertThat(names.sockets(NAME)).isEqualTo(OLD);
        Eventually.passes(() -> assertThat(asked).hasValue(2));

        answer = CompletableFuture.completedFuture(List.of());
        late.complete(NEW);
        Eventually.passes(() -> assertThat(names.sockets(NAME)).isEqualTo(NEW));
    }

    @Test
    void aNameThatNeverHadAnAddressIsToldOfAfterTenSeconds() {
        answer = CompletableFuture.completedFuture(List.of());
        assertThat(names.sockets(NAME)).isEmpty();
        assertThat(logged).isEmpty();

        nanos.addAndGet(Duration.ofSeconds(10).toNanos());

        for (var i = 0; i < 3; i++) assertThat(names.sockets(NAME)).isEmpty();
        assertThat(logged)
                .containsExactly("WARNING DNS does not resolve node, no earlier address is known: node: no answer");
    }

    private List<InetSocketAddress> dns(HostPort address) throws UnknownHostException {
        var awaited = answer;
        asked.incrementAndGet();
        var sockets = awaited.join();
        if (sockets.isEmpty()) throw new UnknownHostException(address.host() + ": no answer");
        return sockets;
    }

    private static List<InetSocketAddress> at(String host) {
        return List.of(new InetSocketAddress(InetAddress.ofLiteral(host), NAME.port()));
    }
}
