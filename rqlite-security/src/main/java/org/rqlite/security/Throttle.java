// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rqlite.api.OverloadedException;

/// Bounds the passwords that one address can try: ten wrong ones, and then one in six seconds. Any thread.
///
/// Beyond the bound a right password is refused as well, or the refusals would tell a guesser all. Three rules protect
/// honest clients behind the same address:
///
/// - A wrong password that is repeated counts once, so a client with an old password uses nothing up.
/// - A user who has been let in from the address has an allowance of its own there.
/// - A connection on which a user has been let in stays good for that user, until another password comes on it.
final class Throttle {
    private static final System.Logger LOG = System.getLogger(Throttle.class.getName());
    private static final int GUESSES_MAX = 10;
    private static final long GUESS_NANOS = Duration.ofSeconds(6).toNanos();
    private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();
    private static final int ALLOWANCES_MAX = 4096; // of each kind (I10)
    private static final int REPEATED_MAX = 16;
    private static final int CONNECTIONS_MAX = 64;

    private final LongSupplier nanos;
    // Both are guarded by this and have the latest last. They are apart so that strangers cannot push users out.
    private final SequencedMap<Long, Allowance> strangers = new LinkedHashMap<>(16, 0.75f, true);
    private final SequencedMap<Regular, Allowance> regulars = new LinkedHashMap<>(16, 0.75f, true);

    /// A password that has arrived.
    ///
    /// @param from the client's end of the connection
    /// @param fingerprint the same for the same name and password, until the file gives that user another password
    /// @param known whether the password is known to be right without a [Check]
    record Attempt(InetSocketAddress from, String username, long fingerprint, boolean known) {
        private Regular regular() {
            return new Regular(source(from.getAddress()), username);
        }
    }

    /// Finds out whether a password is right, which may take long.
    interface Check {
        boolean matches() throws InterruptedException;
    }

    private record Regular(long source, String username) {}

    /// What is left of the guesses of some clients. Guarded by the throttle.
    private static final class Allowance {
        private final SequencedSet<Long> wrong = new LinkedHashSet<>(); // fingerprints
        private final SequencedSet<Integer> ports = new LinkedHashSet<>(); // of connections that were let in
        private long whole; // the time at which all guesses are available again
        private int checking;
        private boolean logged;

        Allowance(long now) {
            whole = now;
        }

        /// How long until there is a guess left, if all that are being checked turn out wrong.
        long waitNanos(long now) {
            return Math.max(0, whole - now) + (checking + 1 - GUESSES_MAX) * GUESS_NANOS;
        }
    }

    Throttle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// An IPv4 address, or the 64 bits of an IPv6 network, of which one machine may have all addresses.
    static long source(InetAddress address) {
        var bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet4Address ? bytes.getInt() : bytes.getLong();
    }

    /// Whether a password is right. Waits while the remaining guesses of its address are being checked.
    ///
    /// @throws TooManyGuessesException if no guess is left
    /// @throws OverloadedException if the checks before it take too long
    boolean judge(Attempt attempt, Check check) throws InterruptedException {
        Allowance allowance;
        synchronized (this) {
            allowance = awaitTurn(attempt);
            if (attempt.known()) {
                admit(attempt);
                return true;
            }
            if (allowance.wrong.contains(attempt.fingerprint())) return false;
            allowance.ports.remove(attempt.from().getPort());
            allowance.checking++;
        }
        var wrong = false; // a check that fails tells nothing, and costs nothing
        try {
            wrong = !check.matches();
            if (!wrong) admit(attempt);
            return !wrong;
        } finally {
            settle(allowance, attempt, wrong);
        }
    }

    private synchronized Allowance awaitTurn(Attempt attempt) throws InterruptedException {
        var deadline = System.nanoTime() + WAIT_NANOS_MAX;
        while (true) {
            var allowance = allowance(attempt);
            var wait = allowance.waitNanos(nanos.getAsLong());
            if (wait <= 0
                    || allowance.ports.contains(attempt.from().getPort())
                    || allowance.wrong.contains(attempt.fingerprint())) return allowance;
            if (allowance.checking == 0) throw refusal(allowance, attempt.from().getAddress(), wait);
            var left = deadline - System.nanoTime();
            if (left <= 0) throw new OverloadedException(HashChecks.BUSY);
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private synchronized Allowance allowance(Attempt attempt) {
        var regular = attempt.regular();
        var own = regulars.get(regular);
        return own != null ? own : kept(strangers, regular.source());
    }

    private <K> Allowance kept(SequencedMap<K, Allowance> all, K key) {
        var allowance = all.computeIfAbsent(key, _ -> new Allowance(nanos.getAsLong()));
        if (all.size() > ALLOWANCES_MAX) all.pollFirstEntry();
        return allowance;
    }

    private static TooManyGuessesException refusal(Allowance allowance, InetAddress from, long waitNanos) {
        if (!allowance.logged)
            LOG.log(Level.WARNING, "too many wrong passwords, refusing attempts address=" + from.getHostAddress());
        allowance.logged = true;
        return new TooManyGuessesException(from, Duration.ofNanos(waitNanos));
    }

    private synchronized void admit(Attempt attempt) {
        var ports = kept(regulars, attempt.regular()).ports;
        ports.addLast(attempt.from().getPort());
        if (ports.size() > CONNECTIONS_MAX) ports.removeFirst();
    }

    /// A guess on a connection that was let in counts even if none was left, so the rate stays the same.
    private synchronized void settle(Allowance allowance, Attempt attempt, boolean wrong) {
        allowance.checking--;
        if (wrong && allowance.wrong.add(attempt.fingerprint())) {
            if (allowance.wrong.size() > REPEATED_MAX) allowance.wrong.removeFirst();
            var now = nanos.getAsLong();
            if (allowance.whole - now <= 0) {
                allowance.whole = now;
                allowance.logged = false;
            }
            allowance.whole += GUESS_NANOS;
        }
        notifyAll();
    }
}
