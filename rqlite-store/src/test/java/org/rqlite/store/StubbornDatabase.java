// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedDatabase;

/// The real database, which can be told to take no more snapshots: then its end is like that of a killed
/// process.
final class StubbornDatabase implements AppliedDatabase {
    volatile boolean stubborn;

    private final AppliedDatabase real;

    StubbornDatabase(AppliedDatabase real) {
        this.real = real;
    }

    @Override
    public List<RequestResult> apply(List<LoggedRequest> requests) {
        return real.apply(requests);
    }

    @Override
    public void raise(int level) {
        real.raise(level);
    }

    @Override
    public ConnectionState connectionState() {
        return real.connectionState();
    }

    @Override
    public boolean snapshot(Applied state) throws IOException {
        return !stubborn && real.snapshot(state);
    }

    @Override
    public Applied replace() throws IOException {
        return real.replace();
    }

    @Override
    public Optional<String> load(Path file, Entry.Load load, Applied state) throws IOException {
        return real.load(file, load, state);
    }

    @Override
    public long walBytes() {
        return real.walBytes();
    }

    @Override
    public void forceWal() throws IOException {
        real.forceWal();
    }
}
