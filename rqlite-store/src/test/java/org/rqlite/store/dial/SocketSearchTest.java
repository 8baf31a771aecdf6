// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.disco.HostPort;

class SocketSearchTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("127.0.0.2");

    private final BlockingQueue<List<InetSocketAddress>> found = new LinkedBlockingQueue<>();
    private final SocketSearch search = new SocketSearch(new SharedSearches(), found::add);

    @Test
    void anAddressIsItsOwnSocketAtOnce() {
        search.look(new HostPort("fd00::11", 7));

        assertThat(found).containsExactly(List.of(new InetSocketAddress(InetAddress.ofLiteral("fd00::11"), 7)));
    }

    @Test
    void aNameWithoutAddressHasNoSocket() throws InterruptedException {
        search.look(new HostPort("nobody.invalid", 7));

        assertThat(found.poll(60, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void i9ASlowResolverIsAskedOnceAndEachWhoWaitsIsToldOnce() throws InterruptedException {
        var asked = new AtomicInteger();
        var answer = new CompletableFuture<List<InetSocketAddress>>();
        var slow = new SharedSearches(_ -> {
            asked.incrementAndGet();
            return answer.join();
        });
        var one = new SocketSearch(slow, found::add);
        var other = new SocketSearch(slow, found::add);
        var name = new HostPort("node", 7);
        for (var i = 0; i < 100; i++) {
            one.look(name);
            other.look(name);
        }

        answer.complete(List.of(new InetSocketAddress(ONE, 7)));

        assertThat(found.poll(60, TimeUnit.SECONDS)).isEqualTo(answer.join());
        assertThat(found.poll(60, TimeUnit.SECONDS)).isEqualTo(answer.join());
        assertThat(asked).hasValue(1);
        one.look(name);
        assertThat(found.poll(60, TimeUnit.SECONDS)).isEqualTo(answer.join());
        assertThat(asked).as("no answer is kept").hasValue(2);
        assertThat(found).isEmpty();
    }

    @Test
    void whoAnswersComesBeforeWhoRefuses() throws IOException {
        try (var open = new ServerSocket(0, 50, OTHER)) {
            var refuses = new InetSocketAddress(ONE, open.getLocalPort());
            var answers = new InetSocketAddress(OTHER, open.getLocalPort());

            assertThat(SocketSearch.answeringFirst(List.of(refuses, answers))).containsExactly(answers, refuses);
        }
    }

    @Test
    void whoAnswersComesBeforeWhoIsSilent() throws IOException {
        var waiting = new ArrayList<Socket>();
        try (var full = new ServerSocket(0, 1, ONE);
                var open = new ServerSocket(0, 50, OTHER)) {
            var silent = new InetSocketAddress(ONE, full.getLocalPort());
            while (accepts(silent, waiting)) assertThat(waiting).hasSizeLessThan(100);
            var answers = new InetSocketAddress(OTHER, open.getLocalPort());

            assertThat(SocketSearch.answeringFirst(List.of(silent, answers))).containsExactly(answers, silent);
        } finally {
            for (var socket : waiting) socket.close();
        }
    }

    @Test
    void theOrderIsKeptWhereAllAnswerOrNobody() throws IOException {
        List<InetSocketAddress> both;
        try (var one = new ServerSocket(0, 50, ONE);
                var other = new ServerSocket(0, 50, OTHER)) {
            both = List.of(
                    new InetSocketAddress(ONE, one.getLocalPort()), new InetSocketAddress(OTHER, other.getLocalPort()));

            assertThat(SocketSearch.answeringFirst(both)).isEqualTo(both);
        }
        assertThat(SocketSearch.answeringFirst(both)).isEqualTo(both);
    }

    @ParameterizedTest
    @CsvSource({"host:1, host:1", "[fd00::11]:1, [fd00::11]:1", "[fe80::1%eth0]:1, [fe80::1]:1"})
    void othersAreNotToldAZone(String address, String authority) {
        assertThat(SocketSearch.authority(HostPort.parse(address).orElseThrow()))
                .isEqualTo(authority);
    }

    /// The kernel drops who calls where the line is full.
    private static boolean accepts(InetSocketAddress address, List<Socket> waiting) {
        var socket = new Socket();
        waiting.add(socket);
        try {
            socket.connect(address, 200);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
