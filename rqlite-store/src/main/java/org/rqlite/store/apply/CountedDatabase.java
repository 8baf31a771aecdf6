// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.Position;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.Applying;
import org.rqlite.engine.sqlite.CaptureRules;
import org.rqlite.engine.sqlite.ChangeSink;

/// A database whose work is counted and timed.
///
/// @param database does it
/// @param counters of it
public record CountedDatabase(AppliedDatabase database, DatabaseCounters counters) implements AppliedDatabase {
    @Override
    public List<RequestResult> apply(List<LoggedRequest> requests) {
        var begun = System.nanoTime();
        var results = database.apply(requests);
        counters.applied(requests, results, System.nanoTime() - begun);
        return results;
    }

    @Override
    public Optional<Applying> applying() {
        return database.applying();
    }

    @Override
    public void stopApplying() {
        database.stopApplying();
    }

    @Override
    public void raise(int level) {
        database.raise(level);
    }

    @Override
    public void capture(CaptureRules rules, ChangeSink sink) {
        database.capture(rules, sink);
    }

    @Override
    public ConnectionState connectionState() {
        return database.connectionState();
    }

    @Override
    public boolean extend(ExtensionSet set) throws IOException {
        return database.extend(set);
    }

    @Override
    public boolean snapshot(Applied state) throws IOException {
        var begun = System.nanoTime();
        var taken = database.snapshot(state);
        counters.snapshot(taken, System.nanoTime() - begun);
        return taken;
    }

    @Override
    public Applied replace() throws IOException {
        var applied = database.replace();
        counters.restored();
        return applied;
    }

    @Override
    public Optional<String> load(Path file, Entry.Load load, Applied state) throws IOException {
        var begun = System.nanoTime();
        var fault = database.load(file, load, state);
        counters.loaded(fault.isEmpty(), System.nanoTime() - begun);
        return fault;
    }

    @Override
    public void check(TermIndex at, Position from) {
        database.check(at, from);
    }

    @Override
    public boolean servesTransactions() {
        return database.servesTransactions();
    }

    @Override
    public boolean drainPins() {
        return database.drainPins();
    }

    @Override
    public long walBytes() {
        return database.walBytes();
    }

    @Override
    public void forceWal() throws IOException {
        database.forceWal();
    }
}
