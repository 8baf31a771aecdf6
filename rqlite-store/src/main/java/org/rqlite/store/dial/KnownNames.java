// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.dial;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.rqlite.api.disco.HostPort;

/// Looks names up, with the last answer in place of one that fails or is late. Any thread.
///
/// The JVM does not tell a name that is gone from a DNS server that is, so both keep their last answer. Another node
/// may have that address by now, which is as safe as any stale answer of DNS: each call names whom it is for.
final class KnownNames {
    private static final System.Logger LOG = System.getLogger(KnownNames.class.getName());
    private static final int NAMES_MAX = 1024; // (I9)
    private static final Duration PATIENCE = Duration.ofMillis(250); // well within an election
    private static final Duration UNBORN = Duration.ofSeconds(10); // the names of a new cluster appear one by one

    private final Dns dns;
    private final LongSupplier nanos;
    private final BiConsumer<Level, String> log;
    private final SequencedMap<HostPort, Name> names = new LinkedHashMap<>(16, 0.75f, true); // guarded by itself

    /// The system's resolver, which takes as long as it likes.
    @FunctionalInterface
    interface Dns {
        List<InetSocketAddress> sockets(HostPort address) throws UnknownHostException;
    }

    private record Lookup(long startNanos, CountDownLatch ended) {}

    KnownNames() {
        this(HostPort::sockets, System::nanoTime, LOG::log);
    }

    KnownNames(Dns dns, LongSupplier nanos, BiConsumer<Level, String> log) {
        this.dns = dns;
        this.nanos = nanos;
        this.log = log;
    }

    /// Where a name leads. Blocks for a quarter of a second at most if it has ever had an address; an answer that
    /// comes later serves the next caller.
    ///
    /// @return empty if it has never had one
    List<InetSocketAddress> sockets(HostPort address) {
        var name = named(address);
        var lookup = name.lookUp();
        try {
            if (name.last.isEmpty()) {
                lookup.ended().await();
            } else {
                var left = lookup.startNanos() + PATIENCE.toNanos() - nanos.getAsLong();
                var _ = lookup.ended().await(left, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return name.last;
    }

    private Name named(HostPort address) {
        synchronized (names) {
            var name = names.computeIfAbsent(address, Name::new);
            if (names.size() > NAMES_MAX) names.pollFirstEntry();
            return name;
        }
    }

    /// One name, which has at most one lookup under way.
    private final class Name {
        private final HostPort address;
        private volatile List<InetSocketAddress> last = List.of();
        private Lookup lookup = new Lookup(0, new CountDownLatch(0)); // guarded by this
        private OptionalLong failingSinceNanos = OptionalLong.empty(); // by the thread of the lookup
        private boolean warned; // likewise

        Name(HostPort address) {
            this.address = address;
        }

        synchronized Lookup lookUp() {
            if (lookup.ended().getCount() > 0) return lookup;
            var next = new Lookup(nanos.getAsLong(), new CountDownLatch(1));
            // a platform thread: the resolver blocks in native code
            Thread.ofPlatform().daemon().name("dial-" + address.text()).start(() -> run(next));
            lookup = next;
            return next;
        }

        private void run(Lookup running) {
            try {
                last = List.copyOf(dns.sockets(address));
                if (warned) log.accept(Level.INFO, "DNS resolves " + address.host() + " again, to " + hosts());
                warned = false;
                failingSinceNanos = OptionalLong.empty();
            } catch (UnknownHostException e) {
                failed(running, e);
            } finally {
                running.ended().countDown();
            }
        }

        private void failed(Lookup running, UnknownHostException why) {
            if (failingSinceNanos.isEmpty()) failingSinceNanos = OptionalLong.of(running.startNanos());
            var isYoung = nanos.getAsLong() - failingSinceNanos.getAsLong() < UNBORN.toNanos();
            if (warned || (last.isEmpty() && isYoung)) return;
            warned = true;
            var meanwhile = last.isEmpty() ? "no earlier address is known" : "using its last address " + hosts();
            log.accept(
                    Level.WARNING,
                    "DNS does not resolve %s, %s: %s".formatted(address.host(), meanwhile, why.getMessage()));
        }

        private String hosts() {
            return last.stream()
                    .map(socket -> socket.getAddress().getHostAddress())
                    .collect(Collectors.joining(" or "));
        }
    }
}
