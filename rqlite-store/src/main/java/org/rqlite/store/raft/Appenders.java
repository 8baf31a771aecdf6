// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// The appenders of a leader, by follower. Any thread.
final class Appenders {
    private final Confirmations confirmations;
    private final Duration commitAfter;
    private final Map<String, CommitAppender> byFollower = new ConcurrentHashMap<>(); // of the latest leadership

    /// @param commitAfter how long a follower may not know of a commit
    Appenders(String self, Duration commitAfter) {
        this.confirmations = new Confirmations(self);
        this.commitAfter = commitAfter;
    }

    /// Tells a follower at once how far the log is committed, if it does not know. On the leader; else nothing
    /// happens.
    void tell(String follower) {
        Optional.ofNullable(byFollower.get(follower)).ifPresent(CommitAppender::tell);
    }

    /// Sends a follower its next heartbeat now. On the leader; else nothing happens.
    void sendHeartbeat(String follower) {
        Optional.ofNullable(byFollower.get(follower)).ifPresent(CommitAppender::triggerHeartbeat);
    }

    LogAppender of(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        confirmations.forget(follower.getId().toString());
        var appender = new CommitAppender(division, leader, follower, commitAfter, confirmations);
        byFollower.put(follower.getId().toString(), appender);
        return appender;
    }
}
