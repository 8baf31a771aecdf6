// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;

/// Remembers from where wrong passwords come, to slow down who guesses. Any thread.
///
/// Right passwords wait as well, or the missing wait would tell a guesser all. But not those of a user who has been let
/// in from there since: one client with an old password does not slow down the others behind the same proxy.
final class Throttle {
    private static final System.Logger LOG = System.getLogger(Throttle.class.getName());
    private static final int FREE_FAILURES = 5;
    private static final long STEP_MILLIS = 100;
    private static final long DELAY_MILLIS_MAX = 1000;
    private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();
    private static final int SOURCES_MAX = 4096; // (I10)

    private final LongSupplier nanos;
    private final SequencedMap<Long, Failures> sources = new LinkedHashMap<>(); // guarded by this; the latest last

    private record Failures(long count, long lastNanos, Set<String> admitted) {}

    Throttle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// An IPv4 address, or the 64 bits of an IPv6 network, of which one machine may have all addresses.
    static long source(InetAddress address) {
        var bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet4Address ? bytes.getInt() : bytes.getLong();
    }

    /// How long the next password from there waits before it is judged.
    synchronized Duration delay(InetAddress from) {
        long beyond = recent(from).map(Failures::count).orElse(0L) - FREE_FAILURES + 1;
        return Duration.ofMillis(Math.clamp(beyond * STEP_MILLIS, 0, DELAY_MILLIS_MAX));
    }

    /// Whether the right password of this user need not wait.
    synchronized boolean spares(InetAddress from, String username) {
        return recent(from)
                .map(failures -> failures.admitted().contains(username))
                .orElse(true);
    }

    synchronized void admitted(InetAddress from, String username) {
        recent(from).ifPresent(failures -> failures.admitted().add(username));
    }

    void failed(InetAddress from) {
        if (count(from) == FREE_FAILURES)
            LOG.log(Level.WARNING, "repeated wrong passwords, slowing down address=" + from.getHostAddress());
    }

    private synchronized long count(InetAddress from) {
        var before = recent(from).orElseGet(() -> new Failures(0, 0, new HashSet<>()));
        sources.putLast(source(from), new Failures(before.count() + 1, nanos.getAsLong(), before.admitted()));
        if (sources.size() > SOURCES_MAX) sources.pollFirstEntry();
        return before.count() + 1;
    }

    private Optional<Failures> recent(InetAddress from) {
        return Optional.ofNullable(sources.get(source(from)))
                .filter(failures -> nanos.getAsLong() - failures.lastNanos() < MEMORY_NANOS);
    }
}
