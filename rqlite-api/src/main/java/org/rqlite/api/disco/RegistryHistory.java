// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.disco;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.rqlite.api.Diagnostic;

/// When a registry answered last, what failed since, and how long its client has held a lease: for `/status`.
///
/// Safe for use by several threads; never blocks.
public final class RegistryHistory {
    private static final String NEVER = "0001-01-01T00:00:00Z"; // Go's zero time, as rqlite shows it

    private final InstantSource clock;
    private final AtomicReference<Contact> contact =
            new AtomicReference<>(new Contact(Optional.empty(), Optional.empty(), Optional.empty()));

    /// Nothing answered yet.
    ///
    /// @param clock tells when an answer came
    public RegistryHistory(InstantSource clock) {
        this.clock = clock;
    }

    /// A good answer came.
    public void answered() {
        var now = clock.instant();
        contact.updateAndGet(before -> new Contact(Optional.of(now), Optional.empty(), before.lease));
    }

    /// None came, or a refusal, which is an answer, too, but not a good one.
    ///
    /// @param text why; no secrets
    public void failed(String text) {
        contact.updateAndGet(before -> new Contact(before.last, Optional.of(text), before.lease));
    }

    /// The client has a lease or session from now on.
    public void leaseBegan() {
        leaseBegan(Duration.ZERO);
    }

    /// The client has a lease or session from now on.
    ///
    /// @param ttl how long it lives after a renewal, as the store has granted it; zero if that is not known
    public void leaseBegan(Duration ttl) {
        var lease = new Lease(clock.instant(), ttl);
        contact.updateAndGet(before -> new Contact(before.last, before.error, Optional.of(lease)));
    }

    /// It has none.
    public void leaseEnded() {
        contact.updateAndGet(before -> new Contact(before.last, before.error, Optional.empty()));
    }

    /// The facts for `/status`.
    ///
    /// @return `last_contact`, `last_error` if something failed since, `lease` if there is one; the caller's
    ///     own
    public SortedMap<String, Diagnostic> facts() {
        var seen = contact.get();
        var facts = new TreeMap<String, Diagnostic>();
        facts.put(
                "last_contact",
                Diagnostic.of(seen.last.map(RegistryHistory::text).orElse(NEVER)));
        seen.error.ifPresent(error -> facts.put("last_error", Diagnostic.of(error)));
        seen.lease.ifPresent(lease -> facts.put("lease", Diagnostic.section(facts(lease))));
        return facts;
    }

    private Map<String, Diagnostic> facts(Lease lease) {
        var facts = new TreeMap<String, Diagnostic>();
        facts.put("since", Diagnostic.of(text(lease.began)));
        facts.put(
                "age_seconds",
                Diagnostic.of(Duration.between(lease.began, clock.instant()).toSeconds()));
        if (lease.ttl.isPositive()) facts.put("ttl_seconds", Diagnostic.of(lease.ttl.toSeconds()));
        return facts;
    }

    private static String text(Instant instant) {
        return instant.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    /// @param error since the last good answer
    private record Contact(Optional<Instant> last, Optional<String> error, Optional<Lease> lease) {}

    private record Lease(Instant began, Duration ttl) {}
}
