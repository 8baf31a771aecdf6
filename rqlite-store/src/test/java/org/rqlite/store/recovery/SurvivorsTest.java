// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Peer;
import org.rqlite.store.LogEnd;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.recovery.Survivors.Step;

class SurvivorsTest {
    private static final UUID OLD = new UUID(1, 1);
    private static final Peer A = new Peer("a", "", "a:4002", true);
    private static final Peer B = new Peer("b", "", "b:4002", true);
    private static final Answer.LogIs EMPTY = new Answer.LogIs(Optional.empty(), Optional.empty(), false);

    @Test
    void s17ALaterTermCountsBeforeALongerLog() {
        var answers = Map.of("a", log(2, 90), "b", log(3, 10));

        assertThat(next(B, answers)).isEqualTo(new Step.Found(Optional.of(new LogEnd(OLD, 3, 10))));
        assertThat(next(A, answers)).asString().contains("node b at b:4002 has the newest log");
    }

    @Test
    void s17OfEqualLogsOneIsChosen() {
        var answers = Map.of("a", log(2, 9), "b", log(2, 9));

        assertThat(next(A, answers)).isInstanceOf(Step.Found.class);
        assertThat(next(B, answers)).isInstanceOf(Step.Wait.class);
    }

    @Test
    void s17NobodyFoundsWhileAListedNodeIsSilent() {
        assertThat(next(A, Map.of("a", log(2, 9)))).asString().contains("no answer from node b at b:4002");
        assertThat(next(A, Map.of("a", EMPTY))).isInstanceOf(Step.Wait.class);
    }

    @Test
    void s17AClusterThatCanElectALeaderIsKept() {
        assertThat(new Survivors(List.of(A), A, Map.of("a", log(2, 9))).next(true))
                .isEqualTo(new Step.Stay());
    }

    @Test
    void anEmptyNodeFoundsOnlyIfAllAreEmpty() {
        assertThat(next(A, Map.of("a", EMPTY, "b", log(1, 0)))).isEqualTo(new Step.Stay());
        assertThat(next(A, Map.of("a", EMPTY, "b", EMPTY))).isEqualTo(new Step.Found(Optional.empty()));
        assertThat(next(B, Map.of("a", EMPTY, "b", EMPTY))).isEqualTo(new Step.Stay());
    }

    @Test
    void s17ANodeGivesUpItsLogOnlyForAClusterThatBeganWithAllOfIt() {
        var stranger = madeFrom(new LogEnd(new UUID(9, 9), 7, 99));

        assertThat(next(A, Map.of("a", log(2, 9), "b", madeFrom(new LogEnd(OLD, 2, 9)))))
                .isEqualTo(new Step.Follow());
        assertThat(next(A, Map.of("a", log(2, 9), "b", madeFrom(new LogEnd(OLD, 2, 8)))))
                .asString()
                .contains("from an older log than this node's");
        assertThat(next(A, Map.of("a", log(2, 9), "b", stranger))).asString().contains("belongs to another cluster");
    }

    private static Step next(Peer self, Map<String, Answer.LogIs> answers) {
        return new Survivors(List.of(A, B), self, answers).next(false);
    }

    private static Answer.LogIs log(long term, long index) {
        return new Answer.LogIs(Optional.of(new LogEnd(OLD, term, index)), Optional.empty(), false);
    }

    private static Answer.LogIs madeFrom(LogEnd origin) {
        return new Answer.LogIs(Optional.of(new LogEnd(new UUID(2, 2), 1, 3)), Optional.of(origin), true);
    }
}
