// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.rqlite.it.TestNode;
import org.rqlite.it.fault.Place;
import org.rqlite.testkit.Lane;

/// Nodes on data folders that an earlier build wrote, at the addresses that stand in them: `n1:4002` and so on.
///
/// Each test process leads these names to loopback addresses of its own.
/// `rqlite-it/src/test/resources/folders/README.md` tells
/// how the folders were made.
final class FrozenCluster implements AutoCloseable {
    private static final int SECOND_BYTE = 90; // of the first test process; 127.x.0.node

    private final Path home;
    private final List<TestNode> nodes;

    private FrozenCluster(Path home, List<TestNode> nodes) {
        this.home = home;
        this.nodes = nodes;
    }

    /// Unpacks the folders of a cluster; no node is launched.
    ///
    /// @param name such as `format-1/one-killed`
    /// @param flags of every node, besides its addresses
    static FrozenCluster thaw(String name, String... flags) {
        try {
            var home = Files.createTempDirectory("rqlite-frozen");
            unpack(name, home);
            var names = new StringBuilder("127.0.0.1 localhost\n");
            for (var n = 1; n <= 3; n++) names.append("%s n%d%n".formatted(host(n), n));
            var hosts = Files.writeString(home.resolve("hosts"), names);
            var nodes = IntStream.rangeClosed(1, 3)
                    .filter(n -> Files.exists(home.resolve("n" + n)))
                    .mapToObj(n -> new TestNode("n" + n, home.resolve("n" + n), () -> place(n, hosts), List.of(flags)))
                    .toList();
            return new FrozenCluster(home, nodes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void unpack(String name, Path into) throws IOException {
        try (var in = FrozenCluster.class.getResourceAsStream("/folders/" + name + ".zip");
                var zip = new ZipInputStream(in)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var file = into.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    private static String host(int node) {
        return "127.%d.0.%d".formatted(SECOND_BYTE + Lane.number(), node);
    }

    private static Place place(int node, Path hosts) {
        return new Place(
                List.of(),
                List.of("-Djdk.net.hosts.file=" + hosts),
                host(node) + ":4001",
                host(node) + ":4001",
                host(node) + ":4002",
                "n" + node + ":4002");
    }

    List<TestNode> nodes() {
        return nodes;
    }

    /// What the cluster held when its folders were frozen.
    Dump expected() {
        return Dump.of(home.resolve("expected.sqlite"));
    }

    @Override
    public void close() {
        for (var node : nodes) if (node.alive()) node.crash();
        TestNode.delete(home);
    }
}
