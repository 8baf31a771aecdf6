// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

import java.util.List;
import java.util.function.Supplier;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.feed.CaptureKeeper;
import org.rqlite.store.feed.HistoryKeeper;
import org.rqlite.store.feed.NodeFeeds;
import org.rqlite.store.membership.ClusterMembership;

/// What serves the captured changes of a node.
record ChangeParts(CaptureKeeper capture, HistoryKeeper history, NodeFeeds feeds) {
    /// Creates the parts and registers their periodic checks.
    static ChangeParts start(
            StoreConfig config,
            Store.Surroundings around,
            ConsensusParts consensus,
            LocalParts local,
            ClusterMembership membership) {
        var raft = consensus.raft();
        var folder = consensus.changes().folder();
        var capture = new CaptureKeeper(raft, folder, config.capture().wish());
        Supplier<List<String>> others = () -> membership.others().stream()
                .flatMap(id -> consensus.book().addressOf(id).stream())
                .toList();
        var history = new HistoryKeeper(raft, consensus.changes(), others, around.clock());
        var feeds =
                new NodeFeeds(new NodeFeeds.Parts(raft, folder, config, local.positioned()::query), around.metrics());
        local.levels().holdWhile(capture::isPending);
        raft.watch(() -> capture.look(membership.wishes()));
        raft.watch(history::look);
        raft.watch(feeds::look);
        return new ChangeParts(capture, history, feeds);
    }

    void close() {
        feeds.close();
        history.close();
    }
}
