// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.rqlite.api.Bytes;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.Applying;
import org.rqlite.store.raft.Requests;

/// The simplest database that the log can drive: remembers the requests, and what was true at the last
/// snapshot.
public final class ListDatabase implements AppliedDatabase {
    public final List<LoggedRequest> requests = new CopyOnWriteArrayList<>();
    public final List<Integer> groups = new CopyOnWriteArrayList<>(); // sizes
    public volatile Snapshot snapshot = new Snapshot(TermIndex.NONE, null, List.of());
    volatile Snapshot incoming = new Snapshot(TermIndex.NONE, null, List.of()); // received from another node
    public final AtomicInteger forced = new AtomicInteger(); // how often the WAL was
    public volatile boolean busy;
    public volatile long walBytes;
    volatile RuntimeException broken;
    volatile String failingStatement; // of the last request of a group, if it is broken
    private volatile Optional<Applying> applying = Optional.empty();

    public record Snapshot(TermIndex at, ReplicatedRecord record, List<LoggedRequest> requests, Bytes keys) {
        public Snapshot(TermIndex at, ReplicatedRecord record, List<LoggedRequest> requests) {
            this(at, record, requests, Bytes.EMPTY);
        }
    }

    /// What a restart finds.
    public ListDatabase restarted() {
        var again = new ListDatabase();
        again.requests.addAll(snapshot.requests());
        again.snapshot = snapshot;
        return again;
    }

    public Applied recovered() {
        return new Applied(
                snapshot.at(),
                java.util.Optional.ofNullable(snapshot.record()),
                java.time.Instant.EPOCH,
                snapshot.keys());
    }

    @Override
    public List<RequestResult> apply(List<LoggedRequest> group) {
        applying = Optional.ofNullable(failingStatement).map(sql -> new Applying(group.getLast(), sql));
        if (broken != null) throw broken;
        var results = new ArrayList<RequestResult>();
        for (var request : group) {
            requests.add(request);
            results.add(new RequestResult.Answered(List.of(new StatementResult.Executed(requests.size(), 1, 0))));
        }
        groups.add(group.size());
        return results;
    }

    @Override
    public Optional<Applying> applying() {
        return applying;
    }

    @Override
    public void raise(int level) {}

    @Override
    public ConnectionState connectionState() {
        return new ConnectionState(false, false, requests.size() % 2 == 1);
    }

    @Override
    public boolean snapshot(Applied state) {
        if (busy) return false;
        snapshot = new Snapshot(state.at(), state.record().orElseThrow(), List.copyOf(requests), state.keys());
        return true;
    }

    @Override
    public Applied replace() {
        if (broken != null) throw broken;
        snapshot = incoming;
        requests.clear();
        requests.addAll(snapshot.requests());
        return recovered();
    }

    /// Each line of the file is a request; one that begins with "bad" is no database.
    @Override
    public Optional<String> load(Path file, Entry.Load load, Applied state) throws IOException {
        var lines = Files.readAllLines(file);
        if (lines.getFirst().startsWith("bad")) return Optional.of("bad file");
        requests.clear();
        lines.forEach(line -> requests.add(Requests.insert(line)));
        snapshot = new Snapshot(state.at(), state.record().orElseThrow(), List.copyOf(requests), state.keys());
        return Optional.empty();
    }

    @Override
    public long walBytes() {
        return walBytes;
    }

    @Override
    public void forceWal() {
        if (broken != null) throw broken;
        forced.incrementAndGet();
    }
}
