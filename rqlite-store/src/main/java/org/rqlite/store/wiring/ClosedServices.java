// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Backup;
import org.rqlite.api.BackupSink;
import org.rqlite.api.Backups;
import org.rqlite.api.Cluster;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.Feeds;
import org.rqlite.api.Loads;
import org.rqlite.api.NodeReport;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.Peer;
import org.rqlite.api.Readiness;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.RunningRequests;
import org.rqlite.api.Served;
import org.rqlite.api.Services;
import org.rqlite.api.SnapshotResult;
import org.rqlite.api.Verification;

/// What a node answers while its store is not open: before, and after.
///
/// @param self this node, as far as known before its folder is read
/// @param opening what the opening waits for; empty if nothing is to be said
record ClosedServices(Peer self, Supplier<String> opening)
        implements Database, Backups, Loads, Cluster, Verification, RunningRequests {
    Services services() {
        return new Services(this, this, this, this, this, this, Feeds.refusing(NotOpenException::new));
    }

    @Override
    public Served run(Request request, ResultSink results) {
        throw new NotOpenException();
    }

    @Override
    public void backUp(Backup backup, BackupSink sink) {
        throw new NotOpenException();
    }

    @Override
    public Served load(DatabaseSource source, Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public Served load(Request text, ResultSink results) {
        throw new NotOpenException();
    }

    @Override
    public void boot(DatabaseSource source) {
        throw new NotOpenException();
    }

    @Override
    public Optional<Peer> leader() {
        return Optional.empty();
    }

    @Override
    public Optional<Peer> awaitLeader(Duration timeout) {
        return Optional.empty();
    }

    @Override
    public List<Peer> members() {
        throw new NotOpenException();
    }

    @Override
    public List<NodeReport> nodes(Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public Readiness readiness(boolean sync, Duration timeout) {
        return new Readiness.NoLeader(opening.get());
    }

    @Override
    public void remove(String nodeId, Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public void stepDown(Optional<String> successor, Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public SnapshotResult takeSnapshot(Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public Report verify(Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public Optional<Report> last() {
        throw new NotOpenException();
    }

    @Override
    public Listing here() {
        throw new NotOpenException();
    }

    @Override
    public Listing atLeader(Duration timeout) {
        throw new NotOpenException();
    }

    @Override
    public boolean cancel(String id, Duration timeout) {
        throw new NotOpenException();
    }
}
