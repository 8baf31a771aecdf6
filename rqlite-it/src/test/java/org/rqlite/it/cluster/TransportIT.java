// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.it.TestNode;

/// `-compress-snap-transport` and `-join-source-ip`, as a relay before the leader sees them.
@Tag("full")
@Timeout(180)
class TransportIT {
    private static final long DATABASE_BYTES = 20_000_000;

    private final AtomicLong fromLeader = new AtomicLong();
    private final List<String> sources = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeJoinsFromItsSourceAddressAndGetsASnapshot(boolean compressed, @TempDir Path folder) throws IOException {
        var nodes = TestNode.three(folder);
        try (var relay = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var leader = nodes.get(0);
                var replica = nodes.get(1)) {
            var address = "127.0.0.1:" + relay.getLocalPort();
            Thread.startVirtualThread(
                    () -> relay(relay, Integer.parseInt(leader.raft().replaceFirst(".*:", ""))));
            leader.launchWith(
                            "-raft-adv-addr",
                            address,
                            "-raft-snap=64",
                            "-raft-snap-int=50ms",
                            "-compress-snap-transport=" + compressed)
                    .awaitReady();
            leader.execute("CREATE TABLE t AS SELECT zeroblob(" + DATABASE_BYTES + ") AS a");
            while (leader.status().firstInLog() < 20) leader.execute("UPDATE t SET a = ? WHERE 0", "x".repeat(300_000));
            sources.clear();

            replica.launchWith("-join", address, "-raft-non-voter", "-join-source-ip=127.0.0.7")
                    .awaitReady();

            assertThat(sources).containsOnly("127.0.0.7");
            assertThat(replica.client().body("/debug/vars"))
                    .contains("\"num_restores_start\": 0", "\"num_client_force_new_conn\": 0");
            replica.terminate();
            Files.delete(replica.data().resolve("db/db.sqlite"));
            fromLeader.set(0);

            replica.start();

            assertThat(replica.query("SELECT length(a) FROM t", ReadLevel.LINEARIZABLE))
                    .containsExactly(List.of("" + DATABASE_BYTES));
            assertThat(replica.client().body("/debug/vars"))
                    .contains("\"num_restores_start\": 1", "\"num_restores_start_skipped\": 0");
            if (compressed) assertThat(fromLeader.get()).isLessThan(DATABASE_BYTES / 10);
            else assertThat(fromLeader.get()).isGreaterThan(DATABASE_BYTES);
        }
    }

    private void relay(ServerSocket relay, int port) {
        while (!relay.isClosed()) {
            try {
                var client = relay.accept();
                sources.add(client.getInetAddress().getHostAddress());
                var server = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.startVirtualThread(() -> copy(client, server, new AtomicLong()));
                Thread.startVirtualThread(() -> copy(server, client, fromLeader));
            } catch (IOException _) { // the test is over, or the leader is not up yet
            }
        }
    }

    private static void copy(Socket from, Socket to, AtomicLong count) {
        try (from;
                to) {
            var bytes = new byte[1 << 16];
            for (var size = 0; size >= 0; size = from.getInputStream().read(bytes)) {
                count.addAndGet(size);
                to.getOutputStream().write(bytes, 0, size);
            }
        } catch (IOException _) { // either side has closed
        }
    }
}
