// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.testkit.Lane;
import org.rqlite.testkit.Prerequisites;

/// A host of its own for each node, on one bridge: network namespaces of the kernel, so that packets are lost and not
/// bytes. Needs root and `ip`.
///
/// A cut is a route that swallows what a node sends to another. The test sits on the bridge and reaches all.
public final class NetworkNamespaces implements Network {
    private static final Path ETC = Path.of("/etc/netns");
    private static final int HTTP_PORT = 4001;
    private static final int RAFT_PORT = 4002;
    private static final int SUBNETS = 254 / Lane.COUNT; // tests side by side share no network
    private static final String SWEPT_LANE = swept(); // begins all names
    private static final String LOST = " lladdr 02:00:00:00:00:01 nud permanent"; // a hardware address that no host has
    private static final int FIRST_HOST = 10; // the last byte of the first node's address

    private final int size;
    private final Family family;
    private final String tag;
    private final int subnet;
    private final boolean[][] cut;
    private final List<Integer> hosts = new ArrayList<>(); // the last byte of each node's address
    private int hostsUsed;

    private NetworkNamespaces(int size, Family family) {
        var random = ThreadLocalRandom.current();
        this.size = size;
        this.family = family;
        this.subnet = Lane.number() * SUBNETS + random.nextInt(1, SUBNETS);
        this.tag = SWEPT_LANE + lane(random.nextInt(1 << 16)).substring(1);
        this.cut = new boolean[size + 1][size + 1];
    }

    /// Skips the calling test where namespaces may not be made; fails it where `CI` is set, since there they must be.
    public static void require() {
        Prerequisites.program("ip");
        var name = "rq-probe-" + ThreadLocalRandom.current().nextInt(10_000);
        Prerequisites.require(
                Command.tried("ip netns add " + name).isEmpty(),
                "network namespaces may not be made: run the tests as root");
        Command.run("ip netns del " + name);
    }

    /// Done once, when this class is used first: the lane is this process's, so what is in it is nobody's.
    private static String swept() {
        var lane = lane(0).substring(0, 1);
        Leftovers.remove("rq" + lane, "rqb" + lane);
        return lane;
    }

    private static String lane(int number) {
        return HexFormat.of().withUpperCase().toHexDigits(number + (Lane.number() << 16), 5);
    }

    /// Makes bridge and namespaces, with IPv4 addresses.
    public static NetworkNamespaces start(int size) {
        return start(size, Family.IPV4);
    }

    /// Makes bridge and namespaces.
    public static NetworkNamespaces start(int size, Family family) {
        var network = new NetworkNamespaces(size, family);
        try {
            network.build();
        } catch (AssertionError e) {
            network.close();
            throw e;
        }
        return network;
    }

    private void build() {
        Command.run("ip link add %s type bridge".formatted(bridge()));
        Command.tried("sysctl -qw net.ipv6.conf.%s.disable_ipv6=0".formatted(bridge()));
        for (var address : all(1)) {
            Command.run("ip addr add %s dev %s%s".formatted(prefixed(address), bridge(), atOnce(address)));
        }
        Command.run("ip link set %s up".formatted(bridge()));
        for (var node = 1; node <= size; node++) {
            var cable = "rqv%s%d".formatted(tag, node);
            Command.run("ip netns add %s".formatted(namespace(node)));
            Command.run("ip link add %s type veth peer name eth0 netns %s".formatted(cable, namespace(node)));
            Command.run("ip link set %s master %s up".formatted(cable, bridge()));
            Command.run("ip -n %s link set lo up".formatted(namespace(node)));
            Command.run("ip -n %s link set eth0 up".formatted(namespace(node)));
            // may be off where the machine has it off; each namespace has a switch of its own
            Command.tried("ip netns exec %s sysctl -qw net.ipv6.conf.all.disable_ipv6=0".formatted(namespace(node)));
            hosts.add(FIRST_HOST + hostsUsed++);
            assign(node);
        }
        name();
    }

    private void assign(int node) {
        for (var address : addresses(node)) {
            Command.run(
                    "ip -n %s addr add %s dev eth0%s".formatted(namespace(node), prefixed(address), atOnce(address)));
        }
    }

    private static String prefixed(String address) {
        return address + (address.indexOf(':') < 0 ? "/24" : "/64");
    }

    /// Nobody waits for the kernel to find out that no other host has an address.
    private static String atOnce(String address) {
        return address.indexOf(':') < 0 ? "" : " nodad";
    }

    private void name() {
        if (family != Family.NAMES) return;
        hosts(IntStream.rangeClosed(1, size)
                .boxed()
                .flatMap(node -> addresses(node).stream().map(address -> address + " " + name(node) + "\n"))
                .collect(Collectors.joining("", "127.0.0.1 " + machine() + "\n", "")));
    }

    /// The name of this machine, which a node looks up: no DNS server of a test knows it.
    private static String machine() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(int node) {
        return "node" + node;
    }

    private String bridge() {
        return "rqb" + tag;
    }

    private String namespace(int node) {
        return "rq" + tag + "-" + node;
    }

    private List<String> all(int host) {
        var four = "10.77.%d.%d".formatted(subnet, host);
        var six = "fd00:77:%x::%x".formatted(subnet, host);
        return switch (family) {
            case IPV4 -> List.of(four);
            case IPV6 -> List.of(six);
            case NAMES -> List.of(four, six);
        };
    }

    /// The addresses of a node, IPv4 first.
    public List<String> addresses(int node) {
        return all(hosts.get(node - 1));
    }

    /// Where the test sits, as the nodes reach it.
    public String hostAddress() {
        return all(1).getFirst();
    }

    /// An address of this network that nobody has.
    public String deadAddress() {
        return all(250).getFirst();
    }

    /// Has all nodes ask this DNS server, once they are launched again.
    public void nameServer(String address) {
        etc("resolv.conf", "nameserver " + address + "\n");
    }

    /// Has all nodes look each other's names up in a zone of this DNS server, once they are launched again.
    public void namesFrom(String address, String zone) {
        hosts("127.0.0.1 " + machine() + "\n");
        etc("resolv.conf", "nameserver " + address + "\nsearch " + zone + "\n");
    }

    /// Gives all nodes a hosts file, once they are launched again.
    ///
    /// @param lines as in `/etc/hosts`
    public void hosts(String lines) {
        etc("hosts", "127.0.0.1 localhost\n" + lines);
    }

    /// `ip netns exec` puts the file in place.
    private void etc(String file, String text) {
        try {
            for (var node = 1; node <= size; node++) {
                var folder = Files.createDirectories(ETC.resolve(namespace(node)));
                Files.writeString(folder.resolve(file), text);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Place place(int node) {
        var address = addresses(node).getLast();
        var told = family == Family.NAMES ? name(node) : address;
        return new Place(
                List.of("ip", "netns", "exec", namespace(node)),
                List.of(),
                text(address, HTTP_PORT),
                text(told, HTTP_PORT),
                text(address, RAFT_PORT),
                text(told, RAFT_PORT));
    }

    private static String text(String host, int port) {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    @Override
    public void cut(int from, int to) {
        if (cut[from][to]) return;
        blackhole("add", from, to);
        cut[from][to] = true;
    }

    @Override
    public void join(int from, int to) {
        if (!cut[from][to]) return;
        blackhole("del", from, to);
        cut[from][to] = false;
    }

    private void blackhole(String verb, int from, int to) {
        for (var address : addresses(to)) {
            Command.run("ip -n %s route %s blackhole %s".formatted(namespace(from), verb, address));
        }
    }

    /// Loses all packets between a node's present addresses and the other nodes, as a router far away would. Unlike
    /// after a cut, the sender's kernel does not know, so an attempt to connect hangs.
    public void loseSilently(int node) {
        neighbours(node, "replace", LOST);
    }

    /// Takes [#loseSilently] back.
    public void deliverAgain(int node) {
        neighbours(node, "del", "");
    }

    private void neighbours(int node, String verb, String how) {
        for (var other = 1; other <= size; other++) {
            if (other == node) continue;
            neighbour(other, node, verb, how);
            neighbour(node, other, verb, how);
        }
    }

    private void neighbour(int from, int to, String verb, String how) {
        for (var address : addresses(to)) {
            Command.run("ip -n %s neigh %s %s dev eth0%s".formatted(namespace(from), verb, address, how));
        }
    }

    @Override
    public void slow(int from, int to, Duration delay) {
        // would need the kernel's netem, which containers rarely have
        throw new UnsupportedOperationException("only the proxies can be slow");
    }

    @Override
    public void move() {
        heal();
        for (var node = 1; node <= size; node++) move(node);
        name();
    }

    /// Gives one node another address, while what is sent to its old one is lost silently; it may not run.
    public void moveSilently(int node) {
        for (var other = 1; other <= size; other++) if (other != node) neighbour(other, node, "replace", LOST);
        move(node);
    }

    /// Gives one node another address; it may not run, and no fault may be in force.
    public void move(int node) {
        for (var address : addresses(node)) {
            Command.run("ip -n %s addr del %s dev eth0".formatted(namespace(node), prefixed(address)));
        }
        hosts.set(node - 1, FIRST_HOST + hostsUsed++);
        assign(node);
    }

    /// Tears all down; a process that still runs there keeps its namespace until it ends.
    @Override
    public void close() {
        for (var node = 1; node <= size; node++) {
            Command.tried("ip netns del " + namespace(node));
            Command.tried("rm -rf " + ETC.resolve(namespace(node)));
        }
        Command.tried("ip link del " + bridge());
    }
}
