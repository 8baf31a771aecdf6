// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.testkit.Ports;

/// A registry forgets the cluster that was named, and no other.
class ForgetClusterTest {
    private static final UUID GONE = UUID.fromString("7d530000-0000-4000-8000-000000000001");
    private static final UUID OTHER = UUID.fromString("7d530000-0000-4000-8000-000000000002");

    private final InMemoryRegistry registry = new InMemoryRegistry();

    @Test
    void theKeyEndsWithTheProcess() {
        registry.put("cluster", formed(GONE));

        assertThat(forget(GONE).done()).isTrue();
        assertThat(registry.holds()).containsEntry("cluster", RegistryDiscovery.Hold.LEASED);
    }

    /// As rqlite writes it, without a lease: the next cluster must not wait for it.
    @Test
    void theKeyOfItsLeaderNamesNobodyAnyMore() {
        registry.put("cluster", formed(GONE));
        registry.put("leader", "{\"id\":\"n1\",\"addr\":\"127.0.0.1:" + Ports.free() + "\"}");

        assertThat(forget(GONE).done()).isTrue();
        assertThat(registry.value("leader")).isEmpty();
        assertThat(registry.holds()).containsEntry("leader", RegistryDiscovery.Hold.LEASED);
    }

    @Test
    void anotherClusterStays() {
        registry.put("cluster", formed(OTHER));

        assertThat(forget(GONE).text()).contains("belongs to cluster " + OTHER, "nothing was changed");
        assertThat(registry.value("cluster")).isEqualTo(formed(OTHER));
    }

    @Test
    void aClusterThatIsRegisteredMeanwhileStays() {
        registry.put("cluster", formed(GONE));
        registry.afterNextRead("leader", () -> registry.put("cluster", formed(OTHER)));

        assertThat(forget(GONE).text()).contains("the key changed meanwhile");
        assertThat(registry.value("cluster")).isEqualTo(formed(OTHER));
    }

    @Test
    void whatAWriteWithoutAnAnswerDidIsLeftOpen() {
        registry.put("cluster", formed(GONE));
        registry.loseNextAnswer();

        var said = forget(GONE);

        assertThat(said.done()).isFalse();
        assertThat(said.text()).contains("may forget cluster " + GONE, "no answer in time");
        assertThat(registry.holds()).containsEntry("cluster", RegistryDiscovery.Hold.LEASED);
    }

    @Test
    void aStoreThatDoesNotAnswerAtOnceIsAskedAgain() {
        registry.put("cluster", formed(GONE));
        failReads(4);

        assertThat(forget(GONE).done()).isTrue();
    }

    @Test
    void aStoreThatNeverAnswersIsGivenUp() {
        registry.put("cluster", formed(GONE));
        failReads(5);

        assertThatThrownBy(() -> forget(GONE)).isInstanceOf(DiscoveryException.class);
    }

    @Test
    void aClusterWhoseLeaderAnswersStays() throws Exception {
        registry.put("cluster", formed(GONE));
        try (var leader = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            answerOnce(leader);
            // as a tool may write it: nothing but the HTTP API
            registry.put("leader", "{\"id\":\"n1\",\"api_addr\":\"http://127.0.0.1:" + leader.getLocalPort() + "\"}");

            assertThat(forget(GONE).text()).contains("answers", "nothing was changed");
        }
        assertThat(registry.value("cluster")).isEqualTo(formed(GONE));
    }

    private void failReads(int count) {
        registry.afterNextRead("cluster", () -> {
            if (count > 1) failReads(count - 1);
            throw new DiscoveryException("no answer in time", new TimeoutException());
        });
    }

    private ForgetCluster.Outcome forget(UUID cluster) {
        return new ForgetCluster(new RegistryCheckup("rqlite", registry)).run(cluster);
    }

    private static String formed(UUID cluster) {
        return "{\"cluster_id\":\"" + cluster + "\",\"founder\":\"n1\",\"incarnation\":\"" + GONE
                + "\",\"state\":\"formed\"}";
    }

    private static void answerOnce(ServerSocket server) {
        var _ = Thread.ofVirtual().start(() -> {
            try (var socket = server.accept()) {
                socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                socket.shutdownOutput();
                // closed with bytes unread it would be reset, and the answer lost
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
