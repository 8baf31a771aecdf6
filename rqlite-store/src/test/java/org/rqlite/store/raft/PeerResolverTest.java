// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.rqlite.store.wait.Polling;

@Isolated // gRPC has one registry of resolvers for the JVM
class PeerResolverTest {
    private static final VoteGuard CALLS = new VoteGuard(Optional::empty);

    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    @Test
    void a8AnyNodeIdMakesAnAddressThatLeadsBackToIt() {
        for (var id : new String[] {"n1", "localhost:4002", "a b/c?d#é%"}) {
            try (var port = TestPort.open()) {
                addresses.put(id, "127.0.0.1:" + port.number());
                try (var _ = PeerResolver.register(name -> Optional.ofNullable(addresses.get(name)), CALLS)) {
                    assertThat(GrpcCall.to(PeerResolver.address(id)).status("no.such.Service/method"))
                            .as(id)
                            .startsWith("UNIMPLEMENTED");
                }
            }
        }
    }

    @Test
    void a8ANodeThatMovedIsFoundAtItsNewAddress() {
        try (var _ = PeerResolver.register(name -> Optional.ofNullable(addresses.get(name)), CALLS);
                var second = TestPort.open();
                var call = GrpcCall.to(PeerResolver.address("n1"))) {
            addresses.put("n1", "127.0.0.1:1");
            assertThat(call.status("a.B/c")).startsWith("UNAVAILABLE");

            addresses.put("n1", "127.0.0.1:" + second.number());

            assertThat(Polling.until(() -> isAnswered(call), Duration.ofSeconds(20)))
                    .isTrue();
        }
    }

    @Test
    void aNodeWhoseNameHadNoAddressIsFoundLater() {
        try (var _ = PeerResolver.register(name -> Optional.ofNullable(addresses.get(name)), CALLS);
                var port = TestPort.open();
                var call = GrpcCall.to(PeerResolver.address("n1"))) {
            addresses.put("n1", "nobody.invalid:1");
            assertThat(call.status("a.B/c")).doesNotStartWith("UNIMPLEMENTED");

            addresses.put("n1", "localhost:" + port.number());

            assertThat(Polling.until(() -> isAnswered(call), Duration.ofSeconds(20)))
                    .isTrue();
        }
    }

    /// As when a container is replaced: its name has no address for a moment, while a handshake is still under way.
    @Test
    void aConnectionThatWasGivenUpDoesNotDisturbTheNextOne() throws IOException {
        try (var resolver = PeerResolver.register(name -> Optional.ofNullable(addresses.get(name)), CALLS);
                var old = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var next = TestPort.open();
                var call = GrpcCall.to(PeerResolver.address("n1"))) {
            addresses.put("n1", "127.0.0.1:" + old.getLocalPort());
            var first = call.send("a.B/c", new byte[0]);
            old.setSoTimeout(20_000);
            try (var handshake = old.accept()) {
                addresses.remove("n1");
                resolver.refresh();
                assertThat(first.join()).startsWith("UNAVAILABLE");
                addresses.put("n1", "127.0.0.1:" + next.number());
                resolver.refresh();
                assertThat(Polling.until(() -> isAnswered(call), Duration.ofSeconds(20)))
                        .isTrue();

                handshake.shutdownOutput();
                handshake.setSoTimeout(20_000);
                handshake.getInputStream().readAllBytes(); // until gRPC has closed it
            }

            assertThat(Polling.until(() -> !isAnswered(call), Duration.ofMillis(500)))
                    .as("a call fails")
                    .isFalse();
        }
    }

    /// gRPC sees none of the calls, so this happens to every channel, however busy.
    @Test
    void aChannelThatIsTakenForIdleKeepsItsCallsAndTakesNewOnes() throws IOException {
        try (var _ = PeerResolver.register(name -> Optional.ofNullable(addresses.get(name)), CALLS);
                var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var next = TestPort.open();
                var call = GrpcCall.to(PeerResolver.address("n1"))) {
            addresses.put("n1", "127.0.0.1:" + silent.getLocalPort());
            var waiting = call.send("a.B/c", new byte[0]);
            silent.setSoTimeout(20_000);
            try (var handshake = silent.accept()) {
                assertThat(handshake.isConnected()).isTrue();
                call.enterIdle();

                assertThat(Polling.until(waiting::isDone, Duration.ofMillis(200)))
                        .isFalse();
                addresses.put("n1", "127.0.0.1:" + next.number());
                assertThat(isAnswered(call)).isTrue();
            }
        }
    }

    @Test
    void aNodeWithoutAddressIsUnavailable() {
        try (var _ = PeerResolver.register(_ -> Optional.empty(), CALLS);
                var call = GrpcCall.to(PeerResolver.address("n9"))) {
            assertThat(call.status("a.B/c")).isEqualTo("UNAVAILABLE no address known for node n9");
        }
    }

    private static boolean isAnswered(GrpcCall call) {
        return call.status("a.B/c").startsWith("UNIMPLEMENTED");
    }
}
