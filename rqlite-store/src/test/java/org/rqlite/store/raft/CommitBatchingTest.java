// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Test;

class CommitBatchingTest {
    private static final AppendEntriesRequestProto ENTRIES =
            FollowerOfTest.entries(1, "a").toBuilder().setLeaderCommit(7).build();

    private final AtomicLong now = new AtomicLong(-5);
    private final CommitBatching batching = new CommitBatching(now::get);

    @Test
    void oneMessageOfABatchTellsTheCommitIndexAndAllKeepTheirEntries() {
        assertThat(batching.batched(ENTRIES)).isEqualTo(ENTRIES);

        now.addAndGet(CommitBatching.BATCH.toNanos() - 1);
        assertThat(batching.batched(ENTRIES))
                .isEqualTo(ENTRIES.toBuilder().setLeaderCommit(-1).build());

        now.incrementAndGet();
        assertThat(batching.batched(ENTRIES)).isEqualTo(ENTRIES);
    }

    @Test
    void aHeartbeatAlwaysTellsIt() {
        var heartbeat = ENTRIES.toBuilder().clearEntries().build();
        var _ = batching.batched(ENTRIES);

        assertThat(batching.batched(heartbeat)).isEqualTo(heartbeat);
    }

    @Test
    void eachMessageTellsItForAWhileAfterARead() {
        var _ = batching.batched(ENTRIES);

        batching.read();
        assertThat(batching.batched(ENTRIES)).isEqualTo(ENTRIES);
        now.addAndGet(CommitBatching.UNREAD.toNanos() - 1);
        assertThat(List.of(batching.batched(ENTRIES), batching.batched(ENTRIES)))
                .containsOnly(ENTRIES);

        now.incrementAndGet();
        var _ = batching.batched(ENTRIES);
        assertThat(batching.batched(ENTRIES).getLeaderCommit()).isEqualTo(-1);
    }
}
