// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.store.raft.FollowerOfTest.at;
import static org.rqlite.store.raft.FollowerOfTest.entries;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The votes of a node for candidates that its configuration does not name. `InterruptedChangeTest` has whole clusters.
class TransitionVotesTest {
    @TempDir
    Path folder;

    @Test
    void s22ANodeVotesOnceInATermAndOnlyForALogThatHasItsOwn() throws Exception {
        try (var follower = new FollowerOfTest(folder)) {
            follower.found();
            follower.hears(entries(1, "first", "second")).get(20, TimeUnit.SECONDS);

            assertThat(vote(follower, "short", 2, at(1, 0))).contains(false);
            assertThat(vote(follower, "one", 2, at(1, 5))).contains(true);
            assertThat(vote(follower, "other", 2, at(1, 9))).contains(false);
        }
    }

    @Test
    void s22AMemberGetsNoVoteInATermInWhichAnUnknownCandidateHasGotIt() throws Exception {
        try (var follower = new FollowerOfTest(folder)) {
            follower.found();
            assertThat(vote(follower, "unknown", 2, at(1, 5))).contains(true);

            assertThat(vote(follower, FollowerOfTest.LEADER, 2, at(1, 5))).isEmpty(); // left to Ratis
            var reply = follower.server.server().requestVote(request(FollowerOfTest.LEADER, 2, at(1, 5)));

            assertThat(reply.getServerReply().getSuccess()).isFalse();
            assertThat(vote(follower, "other", 3, at(1, 5))).contains(true);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a,     a x,     true",
        "a b,   a b x,   false",
        "a b c, a b c x, true",
        "a b c, a b x,   false",
        "a x,   a b x,   false",
        "a,     a b c x, false"
    })
    void s22ALogIsSurplusIfItsNodeMakesTheVotersEven(String fewer, String more, boolean isSurplus) {
        var without = List.of(fewer.split(" "));
        var with = List.of(more.split(" "));

        assertThat(new Members(with, List.of(), without, List.of()).isSurplus("x"))
                .isEqualTo(isSurplus);
        assertThat(new Members(without, List.of(), with, List.of()).isSurplus("x"))
                .isEqualTo(isSurplus);
        assertThat(new Members(with, List.of(), List.of(), List.of()).isSurplus("x"))
                .isFalse();
    }

    private static Optional<Boolean> vote(FollowerOfTest follower, String candidate, long term, TermIndexProto last)
            throws IOException {
        return new TransitionVotes(FollowerOfTest.ID, follower.state)
                .answer(request(candidate, term, last))
                .map(reply -> reply.getServerReply().getSuccess());
    }

    private static RequestVoteRequestProto request(String candidate, long term, TermIndexProto last) {
        var head = FollowerOfTest.heartbeat(term).getServerRequest().toBuilder();
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(head.setRequestorId(ByteString.copyFromUtf8(candidate)))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last)
                .build();
    }
}
