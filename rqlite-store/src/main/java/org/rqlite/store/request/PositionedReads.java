// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.rqlite.api.BackupSink;
import org.rqlite.api.ConsistencyLevel;
import org.rqlite.api.FeedPosition;
import org.rqlite.api.FeedRefusedException;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.sqlite.AlignedReads;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.change.CaptureState;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.store.read.ReadLevels;

/// Reads that tell the exact position of the state that they have seen, so that a feed can go on from there.
public record PositionedReads(SqliteEngine engine, AppliedState state, ReadLevels levels, RequestRegistry registry) {
    /// As [org.rqlite.api.Feeds#query].
    public FeedPosition query(Request request, ResultSink results) {
        if (request.kind() != Request.Kind.QUERY || request.call().isPresent())
            throw new IllegalArgumentException("only a plain query has a position");
        engine.gate().check(request);
        var read = request.read();
        var policy = levels.levelHere(read) == ConsistencyLevel.NONE
                ? read
                : new ReadPolicy(ConsistencyLevel.LINEARIZABLE, Duration.ZERO, false, read.linearizableTimeout());
        var seen = new CompletableFuture<Applied>();
        registry.run(request, tracked -> {
            levels.await(policy);
            engine.aligned()
                    .query(
                            request,
                            new MeasuredSink(results, request.statements(), registry.statements()),
                            tracked.cancellation(),
                            boundary(seen));
            return Served.LOCALLY;
        });
        return position(seen.getNow(Applied.NONE)).orElseThrow(FeedRefusedException::off);
    }

    /// Writes the database as SQL text. If the cluster has a feed, the sink is told the position first.
    public void dump(Set<String> tables, BackupSink sink) {
        var seen = new CompletableFuture<Applied>();
        if (position(state.get()).isEmpty()) engine.dump(tables, sink);
        else
            engine.aligned()
                    .dump(
                            tables,
                            sink,
                            boundary(seen),
                            () -> position(seen.join()).ifPresent(sink::position));
    }

    /// The position of a snapshot; empty if the cluster had no feed then.
    public static Optional<FeedPosition> position(HeldSnapshot held) {
        return position(new Applied(
                held.at(), Optional.of(RecordCodec.decode(held.record().toArray())), Instant.EPOCH));
    }

    private static Optional<FeedPosition> position(Applied applied) {
        return applied.record()
                .filter(record -> CaptureState.of(record.sections()).hasFeed())
                .map(record -> FeedPosition.of(record.clusterId(), applied.at().index() + 1));
    }

    private AlignedReads.Boundary boundary(CompletableFuture<Applied> seen) {
        return begin -> state.betweenEntries(() -> {
            begin.run();
            seen.complete(state.get());
        });
    }
}
