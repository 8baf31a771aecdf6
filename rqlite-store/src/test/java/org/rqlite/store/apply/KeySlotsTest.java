// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedKey;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.store.LogPosition;
import org.rqlite.store.peer.PeerLimits;
import org.rqlite.testkit.Seeds;

class KeySlotsTest {
    private static final int SLOTS = 4;
    private static final RequestResult ONE_ROW = answered(new StatementResult.Executed(7, 1, 0));

    private final List<LoggedKey> ran = new ArrayList<>();
    private KeySlots slots = new KeySlots(SLOTS);
    private long index;

    @ParameterizedTest
    @Seeds(100)
    void r1NothingRunsTwiceAndASnapshotChangesNoVerdict(RandomGenerator random) {
        var restarted = new KeySlots(SLOTS);
        var sent = new ArrayList<LoggedKey>();
        var numbers = new HashMap<Integer, Long>();
        for (var entry = 0; entry < 100; entry++) {
            var batch = new ArrayList<LoggedKey>();
            for (var count = random.nextInt(1, 7); count > 0; count--) {
                if (sent.isEmpty() || random.nextBoolean()) {
                    var client = random.nextInt(2 * SLOTS);
                    sent.add(key(client, numbers.merge(client, 1L, Long::sum), Math.max(0, index - random.nextInt(3))));
                    if (random.nextInt(5) > 0) batch.add(sent.getLast());
                } else {
                    batch.add(sent.get(Math.max(0, sent.size() - 1 - random.nextInt(20))));
                }
            }

            var results = apply(ONE_ROW, batch);

            var group = group(batch);
            assertThat(restarted.run(
                            group,
                            some -> some.requests().stream().map(_ -> ONE_ROW).toList()))
                    .isEqualTo(results);
            for (var i = 0; i < batch.size(); i++) {
                if (results.get(i) instanceof RequestResult.Repeated)
                    assertThat(ran).contains(batch.get(i));
            }
            if (random.nextInt(5) == 0) restarted = copy(restarted);
        }
        assertThat(ran).doesNotHaveDuplicates().hasSizeGreaterThan(50);
    }

    @Test
    void eachKindOfKeyHasItsAnswer() {
        var results = apply(
                ONE_ROW,
                List.of(key(1, 2, 0), key(1, 2, 0), key(1, 1, 0), key(2, 1, 1), new LoggedKey(name(1), 2, 0, 99)));

        assertThat(results)
                .containsExactly(
                        ONE_ROW,
                        new RequestResult.Repeated(1, ONE_ROW, false),
                        new RequestResult.KeyExpired(1),
                        new RequestResult.KeyExpired(1),
                        new RequestResult.KeyReused());
    }

    @Test
    void aNameThatHasLostItsSlotRunsOnlyWhatWasFirstSentAfterThat() {
        for (var client = 0; client <= SLOTS; client++) apply(ONE_ROW, List.of(key(client, 1, 0)));

        assertThat(apply(ONE_ROW, List.of(key(0, 1, 0), key(0, 2, 1))))
                .containsExactly(new RequestResult.KeyExpired(SLOTS + 2), ONE_ROW);
    }

    @Test
    void afterASnapshotRowsAreMissingAndTheAnswerSaysSo() {
        var changes = Optional.of(new Changes(1, OptionalLong.of(5)));
        var rows = answered(
                new StatementResult.Selected(List.of(new Column("a", "")), List.of(List.of(Value.NULL)), 0, changes));
        apply(rows, List.of(key(1, 1, 0)));
        assertThat(slots.settled(key(1, 1, 0), index)).contains(new RequestResult.Repeated(1, rows, false));

        slots = copy(slots);

        assertThat(slots.settled(key(1, 1, 0), index))
                .contains(new RequestResult.Repeated(
                        1, answered(new StatementResult.Selected(List.of(), List.of(), 0, changes)), true));
    }

    @Test
    void aRefusedCommitKeepsItsCodeOverASnapshot() {
        apply(new RequestResult.Failed(787, "FOREIGN KEY constraint failed"), List.of(key(1, 1, 0)));

        assertThat(copy(slots).settled(key(1, 1, 0), index).orElseThrow())
                .extracting("first.sqliteCode")
                .isEqualTo(787);
    }

    @Test
    void i9TheOldestWholeAnswersGiveWay() {
        var large = answered(new StatementResult.Failed(1, "x".repeat(3 << 20)));
        for (var client = 0; client < 3; client++) apply(large, List.of(key(client, 1, 0)));

        assertThat(apply(ONE_ROW, List.of(key(0, 1, 0), key(1, 1, 0), key(2, 1, 0))))
                .extracting(result -> ((RequestResult.Repeated) result).partial())
                .containsExactly(true, false, false);
    }

    @Test
    void allSlotsAtTheirLargestFitIntoOneMessage() {
        slots = new KeySlots(KeySlots.SLOTS_MAX);
        index = Long.MAX_VALUE - 2;
        var largest = answered(new StatementResult.Executed(Long.MIN_VALUE, Long.MAX_VALUE, 0));

        apply(
                largest,
                IntStream.rangeClosed(0, KeySlots.SLOTS_MAX)
                        .mapToObj(client -> key(client, Long.MAX_VALUE, index))
                        .toList());

        assertThat(slots.encode().size()).isBetween(500_000, 600_000).isLessThan(PeerLimits.MESSAGE_BYTES_MAX);
    }

    private List<RequestResult> apply(RequestResult result, List<LoggedKey> keys) {
        index++;
        return slots.run(group(keys), some -> {
            some.requests().forEach(request -> ran.add(request.key().orElseThrow()));
            return some.requests().stream().map(_ -> result).toList();
        });
    }

    private RequestGroup group(List<LoggedKey> keys) {
        var requests = keys.stream()
                .map(key -> new LoggedRequest(
                        Request.Kind.EXECUTE, List.of(Statement.of("x")), false, 0, 0, 1, Optional.of(key)))
                .toList();
        return new RequestGroup(
                index,
                requests,
                keys.stream().map(_ -> new LogPosition(index, 1)).toList());
    }

    private static KeySlots copy(KeySlots original) {
        var copy = new KeySlots(SLOTS);
        copy.restore(original.encode());
        return copy;
    }

    private static LoggedKey key(int client, long number, long since) {
        return new LoggedKey(name(client), number, since, 0);
    }

    private static UUID name(int client) {
        return new UUID(0, client);
    }

    private static RequestResult answered(StatementResult result) {
        return new RequestResult.Answered(List.of(result));
    }
}
