// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.it.TestNode;
import org.rqlite.it.fault.ClockOffset;
import org.rqlite.it.fault.Network;
import org.rqlite.it.fault.NetworkNamespaces;
import org.rqlite.it.fault.ProxyNetwork;
import org.rqlite.it.fault.SmallDisk;
import org.rqlite.testkit.Eventually;

/// Nodes of the image, each a process, and all that may happen to them.
///
/// All are started by one command line, as a user would: `-bootstrap-expect` with the addresses of all. The data is
/// gone when the cluster is closed; what the nodes printed stays in `target/node-logs`.
public final class TestCluster implements AutoCloseable {
    private static final Duration LEADER_MAX = Duration.ofSeconds(30);

    private final Path home;
    private final Network network;
    private final List<SmallDisk> disks = new ArrayList<>();
    private final List<ClockOffset> clocks = new ArrayList<>();
    private final List<TestNode> nodes = new ArrayList<>();
    private final ClusterSpec spec;

    private TestCluster(ClusterSpec spec, Path home) {
        this.spec = spec;
        this.home = home;
        this.network = spec.hosts()
                .<Network>map(family -> NetworkNamespaces.start(spec.size(), family))
                .orElseGet(() -> ProxyNetwork.start(spec.size(), home));
    }

    /// A cluster that serves, behind proxies.
    public static TestCluster start(int size) {
        return start(ClusterSpec.of(size));
    }

    /// A cluster that serves: every node is ready.
    public static TestCluster start(ClusterSpec spec) {
        var cluster = create(spec);
        try {
            cluster.nodes.forEach(node -> node.launch());
            cluster.awaitReady();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /// Places for nodes, none of which is launched.
    public static TestCluster create(ClusterSpec spec) {
        if (spec.namespaces()) NetworkNamespaces.require();
        try {
            var home = Files.createTempDirectory("rqlite-cluster");
            if (spec.diskMegabytes() > 0) SmallDisk.require(home);
            var cluster = new TestCluster(spec, home);
            try {
                cluster.build();
                return cluster;
            } catch (RuntimeException | Error e) {
                cluster.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void build() {
        for (var number = 1; number <= spec.size(); number++) {
            var at = number;
            var folder = home.resolve("n" + number);
            if (spec.diskMegabytes() > 0) disks.add(SmallDisk.mount(folder, spec.diskMegabytes()));
            var node = new TestNode("n" + number, folder.resolve("data"), () -> network.place(at), flags());
            if (spec.clocks()) {
                clocks.add(ClockOffset.of(home.resolve("clock-" + number)));
                node.javaOptions(List.of(clocks.getLast().javaOption()));
            }
            nodes.add(node);
        }
    }

    /// The flags that every node gets.
    private List<String> flags() {
        var flags = new ArrayList<String>();
        if (spec.size() > 1) {
            flags.addAll(List.of("-bootstrap-expect", "" + spec.size(), "-join", addresses()));
        }
        if (spec.diskMegabytes() > 0) flags.addAll(List.of("-disk-reserve", "0")); // or they could not be filled
        flags.addAll(spec.flags());
        return flags;
    }

    /// The node-to-node addresses of all, as for `-join`.
    String addresses() {
        return IntStream.rangeClosed(1, spec.size())
                .mapToObj(number -> network.place(number).advertised())
                .collect(Collectors.joining(","));
    }

    public ClusterSpec spec() {
        return spec;
    }

    public List<TestNode> nodes() {
        return List.copyOf(nodes);
    }

    /// A node by its number, from 1.
    public TestNode node(int number) {
        return nodes.get(number - 1);
    }

    public Network network() {
        return network;
    }

    /// Waits until every node that runs is ready.
    public void awaitReady() {
        for (var node : nodes) if (node.alive() && !node.paused()) node.awaitReady();
    }

    /// Whoever says that it leads, in the highest term if several do.
    public Optional<TestNode> leaderNow() {
        return leaderOf(nodes);
    }

    /// Who leads; waits until somebody does.
    public TestNode leader() {
        return awaitLeaderAmong(nodes);
    }

    /// Who leads after another; waits for it.
    public TestNode awaitLeaderOtherThan(TestNode old) {
        return awaitLeaderAmong(nodes.stream().filter(node -> node != old).toList());
    }

    /// Who leads of some; waits until one does.
    public TestNode awaitLeaderAmong(List<TestNode> some) {
        var found = new ArrayList<TestNode>();
        Eventually.await(LEADER_MAX, () -> "a leader: " + told(), () -> {
            leaderOf(some).ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    private static Optional<TestNode> leaderOf(List<TestNode> some) {
        record Seen(TestNode node, NodeStatus status) {}
        return some.stream()
                .map(node -> new Seen(node, node.status()))
                .filter(seen -> seen.status.leads())
                .max(Comparator.comparingLong(seen -> seen.status.term()))
                .map(Seen::node);
    }

    /// All but the leader.
    public List<TestNode> followers() {
        var leader = leader();
        return nodes.stream().filter(node -> node != leader).toList();
    }

    /// Cuts a node off from all others; clients still reach it.
    public void isolate(TestNode node) {
        partition(List.of(node));
    }

    /// Cuts some nodes off from the others.
    public void partition(List<TestNode> side) {
        for (var one : nodes) {
            for (var other : nodes) if (side.contains(one) != side.contains(other)) cut(one, other);
        }
    }

    /// What `from` sends no longer arrives at `to`.
    public void cut(TestNode from, TestNode to) {
        network.cut(from.number(), to.number());
    }

    /// Makes a node slow to reach and to answer.
    public void slow(TestNode node, Duration delay) {
        for (var other : nodes) {
            if (other == node) continue;
            network.slow(node.number(), other.number(), delay);
            network.slow(other.number(), node.number(), delay);
        }
    }

    /// Takes back all faults of the network.
    public void heal() {
        network.heal();
        if (!spec.namespaces()) nodes.forEach(node -> slow(node, Duration.ZERO));
    }

    /// `kill -9`.
    public void crash(TestNode node) {
        node.crash();
    }

    /// `kill -9` for all that run, at one moment; then each is started in the order given, without the flags by which
    /// the cluster has formed, and all are waited for: their data folders must do.
    void cutPower(List<TestNode> order) {
        nodes.forEach(TestNode::kill);
        for (var node : order) {
            var _ = node.awaitExit();
            node.flags(spec.flags());
        }
        order.forEach(TestNode::launch);
        order.forEach(TestNode::awaitReady);
        order.forEach(node -> node.flags(flags())); // from the next launch on
    }

    /// Starts a node that has ended, and waits until it is ready.
    public void restart(TestNode node) {
        node.launch();
        node.awaitReady();
    }

    public void pause(TestNode node) {
        node.pause();
    }

    public void resume(TestNode node) {
        node.resume();
    }

    /// Takes all room on a node's disk.
    public void fullDisk(TestNode node) {
        disks.get(node.number() - 1).fill();
    }

    /// Gives it back.
    public void freeDisk(TestNode node) {
        disks.get(node.number() - 1).clear();
    }

    /// Makes a node's wall clock jump.
    public void clockStep(TestNode node, Duration by) {
        clocks.get(node.number() - 1).step(by);
    }

    /// A node loses its disk; it must not run.
    public void wipe(TestNode node) {
        node.wipe();
    }

    /// Gives every node another address, known to the command lines; none may run.
    public void move() {
        network.move();
        nodes.forEach(node -> node.flags(flags()));
    }

    /// Makes everything whole: network, processes, disks; waits until every node is ready.
    public void mend() {
        heal();
        disks.forEach(SmallDisk::clear);
        for (var node : nodes) {
            if (node.alive() && node.paused()) node.resume();
            if (!node.alive()) node.launch();
        }
        for (var node : nodes) awaitReadyAgain(node);
    }

    /// A node that was hurt may end itself later than its disk was mended.
    private void awaitReadyAgain(TestNode node) {
        Eventually.await(TestNode.READY_MAX, () -> node + " ready: " + node.readiness() + node.told(), () -> {
            if (!node.alive()) node.launch();
            return node.ready();
        });
    }

    /// Waits until all nodes have applied the same entries, and checks that they hold the same. Nobody may write.
    ///
    /// @return the index at which they were compared
    public long checkSameEverywhere() {
        Eventually.passes(() -> {
            var applied = applied();
            if (applied.stream().distinct().count() != 1) throw new AssertionError("applied: " + applied);
        });
        var at = applied().getFirst();
        var dumps = nodes.stream().map(Dump::of).toList();
        for (var n = 1; n < nodes.size(); n++) {
            var differs = dumps.getFirst().difference(dumps.get(n));
            if (!differs.isEmpty()) {
                throw new AssertionError(
                        "%s and %s differ at index %d: %s".formatted(node(1), node(n + 1), at, differs));
            }
        }
        return at;
    }

    /// Has the nodes compare their databases themselves.
    public void checkVerified() {
        var client = node(1).client();
        Eventually.passes(() -> {
            var answer = client.ask(client.post("/debug/verify?wait&timeout=14s", ""));
            assertThat(answer.map(HttpResponse::body).orElse(""))
                    .contains("\"state\":\"equal\"", "\"silent\":[]", "\"differences\":[]");
        });
    }

    private List<Long> applied() {
        return nodes.stream().map(node -> node.status().applied()).toList();
    }

    /// How all nodes stand, for a failure's message.
    public String told() {
        return told(nodes);
    }

    static String told(List<TestNode> nodes) {
        return nodes.stream()
                .map(node -> "%n%s alive=%s %s %s".formatted(node, node.alive(), node.status(), node.told()))
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        nodes.forEach(TestNode::close);
        network.close();
        disks.forEach(SmallDisk::close);
        TestNode.delete(home);
    }
}
