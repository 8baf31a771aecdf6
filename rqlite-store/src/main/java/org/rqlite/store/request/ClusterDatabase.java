// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.util.OptionalLong;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.SinkClosedException;
import org.rqlite.store.read.ReadLevels;

/// The database of a cluster as each of its nodes offers it: what needs the leader goes there, all else is served
/// here.
public final class ClusterDatabase implements Database {
    private final LocalDatabase here;
    private final ReadLevels levels;
    private final Forwarding forwarding;
    private final RequestRegistry registry;
    private final TransactionRouting transactions;

    public ClusterDatabase(
            LocalDatabase here,
            ReadLevels levels,
            Forwarding forwarding,
            RequestRegistry registry,
            TransactionRouting transactions) {
        this.transactions = transactions;
        this.here = here;
        this.levels = levels;
        this.forwarding = forwarding;
        this.registry = registry;
    }

    @Override
    public Served run(Request request, ResultSink results) {
        var measured = new MeasuredSink(results, request.statements(), registry.statements());
        try {
            return registry.run(request, tracked -> run(tracked, measured));
        } catch (DatabaseException | SinkClosedException e) {
            measured.countFailure();
            throw e;
        }
    }

    @Override
    public OptionalLong keyIndex() {
        return forwarding.keyIndex();
    }

    private Served run(TrackedRequest tracked, ResultSink results) {
        var request = tracked.request();
        var cancellation = tracked.cancellation();
        here.check(request);
        var call = request.call();
        if (call.isPresent()) return transactions.run(tracked, call.get(), results);
        if (!here.readsOnly(request))
            return forwarding.run(tracked, false, (rest, sink) -> here.log(rest, sink, cancellation), results);
        return switch (levels.levelHere(request.read())) {
            case NONE, LINEARIZABLE -> here.read(request, results, cancellation);
            case WEAK, STRONG, AUTO ->
                forwarding.run(tracked, true, (rest, sink) -> here.read(rest, sink, cancellation), results);
        };
    }
}
