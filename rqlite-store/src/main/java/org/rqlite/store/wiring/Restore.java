// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.SqliteEngine;
import org.rqlite.store.load.LocalLoads;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.LeaderQuestion;
import org.rqlite.store.read.ReadLevels;

/// Gives a new cluster its first database, never in the place of anything that was written (S15).
///
/// A store that is opened for it (`StoreConfig.Forming.restores`) is not ready, and serves nothing as leader, until
/// [#end()]. For one thread.
public final class Restore {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);
    private static final Duration NOTING_MAX = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final RaftNode node;
    private final SqliteEngine engine;
    private final ReadLevels levels;
    private final LocalLoads loads;
    private final LeaderQuestion leader;

    Restore(ConsensusParts consensus, LocalParts local, SqliteEngine engine) {
        this.node = consensus.raft();
        this.engine = engine;
        this.levels = local.levels();
        this.loads = local.loads();
        this.leader = new LeaderQuestion(local.leadership(), consensus.client());
    }

    /// What a node is to do.
    public enum Turn {
        /// Nothing: a request has gone through the cluster's log, or a database was loaded.
        HAS_DATA,
        /// Nothing: another node leads, and serves an empty database.
        SERVED_EMPTY,
        /// To load: it leads a cluster that has nothing.
        LOAD,
        /// To ask again: nobody leads, or the leader is restoring.
        WAIT
    }

    /// Looks at the cluster. Blocks for some seconds at most.
    ///
    /// @return as of now
    public Turn turn() {
        try {
            var leads = node.isReadyLeader(); // first: only then is all applied that earlier leaders acknowledged
            if (hasData()) return Turn.HAS_DATA;
            if (leads) return levels.isSettling() ? Turn.WAIT : Turn.LOAD;
            // refused by a leader that restores; unlike a read it needs no user
            if (!node.awaitApplied(leader.ask(ANSWER_MAX), ANSWER_MAX)) return Turn.WAIT;
            return hasData() ? Turn.HAS_DATA : Turn.SERVED_EMPTY;
        } catch (DatabaseException _) {
            return Turn.WAIT;
        }
    }

    /// Loads a database file as [org.rqlite.api.Loads#load] does, if this node leads and the cluster has nothing.
    ///
    /// @param database the file
    /// @throws RefusedException if the cluster has data; nothing was changed
    /// @throws DatabaseException as that does
    public void load(DatabaseSource database) {
        if (!levels.isRestoring()) throw new IllegalStateException("the store takes writes");
        // Asked when all pieces are applied, hence all that stands before them. No write can come between them and the
        // end: this node takes none, and another leader aborts the upload before its first (S8).
        var _ = loads.with(
                database,
                file -> loads.load(file, () -> {
                    if (hasData()) throw new RefusedException("the cluster has data");
                }));
        // an earlier leader has failed, and was replaced before it served
        if (hasFailed()) node.proposer().propose(new Entry.RestoreEnded(false));
    }

    /// Notes in the log that the cluster begins empty, so that no later leader replaces the backups that could not be
    /// read. To be called before [#end()]; blocks for ten seconds at most.
    ///
    /// @throws DatabaseException if it may not be noted
    public void fail() {
        var end = System.nanoTime() + NOTING_MAX.toNanos();
        var proposed = false;
        while (!hasFailed()) {
            if (!node.isReadyLeader()) throw new NotLeaderException();
            if (hasData()) throw new RefusedException("the cluster has data");
            int level =
                    node.applied().record().map(ReplicatedRecord::featureLevel).orElse(1);
            if (!proposed && level >= Entry.RestoreEnded.LEVEL) {
                node.proposer().propose(new Entry.RestoreEnded(true));
                proposed = true;
            }
            if (System.nanoTime() - end > 0) {
                throw new OverloadedException("the cluster cannot note that its restore failed, which would protect the"
                        + " backups: check that all nodes are running, and that they have this version");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private boolean hasFailed() {
        return node.applied().record().filter(ReplicatedRecord::restoreFailed).isPresent();
    }

    /// Lets the node serve.
    public void end() {
        levels.endRestore();
    }

    private boolean hasData() {
        return node.applied()
                        .record()
                        .filter(record -> record.lastTimeMillis() != 0)
                        .isPresent()
                || !engine.isBlank();
    }
}
