// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.rqlite.testkit.Eventually;

class WriteTrapTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final Duration LONG = Duration.ofSeconds(30);

    @Test
    void aWriteThatComesInTwoPacketsIsKeptAndArrivesWhole() throws IOException {
        try (var store = new ServerSocket(0, 1, HERE);
                var trap = WriteTrap.start(store.getLocalPort());
                var client = new Socket(HERE, trap.port());
                var served = store.accept()) {
            trap.arm("wanted");
            client.getOutputStream().write("a wanted ".getBytes(US_ASCII));
            Eventually.pause(Duration.ofMillis(100));
            client.getOutputStream().write("write".getBytes(US_ASCII));
            trap.awaitCaught(LONG);
            client.shutdownOutput(); // as a node that is killed
            assertThat(served.getInputStream().available()).isZero();

            var arrived = CompletableFuture.supplyAsync(() -> answer(served, "a wanted write".length()));
            trap.release(LONG);

            assertThat(arrived.join()).isEqualTo("a wanted write");
            assertThat(trap.answer()).isEqualTo(".");
        }
    }

    private static String answer(Socket client, int length) {
        try {
            var request = new String(client.getInputStream().readNBytes(length), US_ASCII);
            client.getOutputStream().write('.');
            return request;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
