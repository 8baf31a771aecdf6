// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.disco.CheckAndSet;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.api.disco.VersionedValue;

/// A registry of one process, in which a test lets others act at the moment that it chooses.
final class InMemoryRegistry implements RegistryDiscovery {
    private final Map<String, VersionedValue> keys = new ConcurrentHashMap<>();
    private final Map<String, Hold> holds = new ConcurrentHashMap<>();
    private final Map<String, Runnable> afterRead = new ConcurrentHashMap<>();
    private final Map<String, Runnable> whileAwaited = new ConcurrentHashMap<>();
    private boolean loses;
    private long version;

    /// Writes a key as somebody else.
    void put(String key, String value) {
        keys.put(key, new VersionedValue(value, ++version));
    }

    /// The value of a key that is there.
    String value(String key) {
        return read(key).orElseThrow().value();
    }

    /// How the keys are held that were written by check-and-set.
    Map<String, Hold> holds() {
        return holds;
    }

    /// What happens once, right after the next reading of a key.
    void afterNextRead(String key, Runnable then) {
        afterRead.put(key, then);
    }

    /// What happens once, while somebody waits for a key to change.
    void whileAwaited(String key, Runnable meanwhile) {
        whileAwaited.put(key, meanwhile);
    }

    /// The next check-and-set is done, and its answer is lost.
    void loseNextAnswer() {
        loses = true;
    }

    @Override
    public Optional<VersionedValue> read(String key) {
        var found = Optional.ofNullable(keys.get(key));
        once(afterRead, key);
        return found;
    }

    @Override
    public CheckAndSet checkAndSet(String key, Optional<VersionedValue> expected, String value, Hold hold) {
        if (!Optional.ofNullable(keys.get(key)).equals(expected)) return new CheckAndSet.Lost();
        put(key, value);
        holds.put(key, hold);
        if (loses) {
            loses = false;
            return new CheckAndSet.Unknown("no answer in time");
        }
        return new CheckAndSet.Won(version);
    }

    @Override
    public Optional<VersionedValue> await(String key, Optional<VersionedValue> seen, Duration timeout) {
        once(whileAwaited, key);
        return read(key);
    }

    private static void once(Map<String, Runnable> events, String key) {
        Optional.ofNullable(events.remove(key)).ifPresent(Runnable::run);
    }

    @Override
    public Diagnostic.Section state() {
        return Diagnostic.section(Map.of());
    }

    @Override
    public void close() {}
}
