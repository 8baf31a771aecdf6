// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.LoggedTransaction;
import org.rqlite.engine.log.RequestResult;

/// All short histories of transactions that read a counter and write it anew, on a real engine, without any
/// reservation.
///
/// In a history, `a` drafts transaction A and proposes it, and `A` applies its entry, however late. `b` and `c` draft
/// on
/// top of the last proposal if that is not applied yet; `d` is a new leader, who drafts on what is applied. The commit
/// of
/// C fails. `p` is a plain increment. An entry may also never be applied.
class TransactionModelTest {
    private static final int LENGTH = 6;

    private final SplittableRandom random = new SplittableRandom(1);
    private TestEngine node;

    @BeforeEach
    void open(@TempDir Path folder) {
        node = TestEngine.atLevel(4, folder);
        node.execute("CREATE TABLE c(n CHECK (n >= 0)); INSERT INTO c VALUES(0)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void t1InEachHistoryTheCounterCountsTheWritesThatHaveSucceeded() {
        var histories = histories("");

        assertThat(histories)
                .hasSizeGreaterThan(1000)
                .filteredOn(history -> !holds(history, true))
                .isEmpty();
    }

    @Test
    void withoutTheFenceAnIncrementIsLostOrInvented() {
        assertThat(List.of("apA", "adAD", "abB", "cbCB")).noneMatch(history -> holds(history, false));
    }

    @Test
    void t7ATransactionOnTopOfAnotherCommitsIfThatOneDoes() {
        var before = counter();

        assertThat(holds("abAB", true)).isTrue();

        assertThat(counter()).isEqualTo(before + 2);
    }

    private static List<String> histories(String begun) {
        if (begun.length() == LENGTH) return List.of(begun);
        var all = new ArrayList<String>();
        for (var event : List.of('a', 'b', 'c', 'd', 'p', 'A', 'B', 'C', 'D')) {
            var possible = !Character.isUpperCase(event) || begun.indexOf(Character.toLowerCase(event)) >= 0;
            if (possible && begun.indexOf(event) < 0) all.addAll(histories(begun + event));
        }
        return all;
    }

    private boolean holds(String history, boolean fenced) {
        var expected = counter();
        var entries = new HashMap<Character, LoggedRequest>();
        var pending = new ArrayList<LoggedRequest>();
        for (var i = 0; i < history.length(); i++) {
            var event = history.charAt(i);
            if (event == 'p') {
                node.execute("UPDATE c SET n = n + 1");
                expected++;
            } else if (Character.isLowerCase(event)) {
                if (event == 'd') pending.clear();
                pending.add(node.engine.drafts().inTurn(null, draft -> draft(draft, pending, event == 'c')));
                entries.put(Character.toUpperCase(event), pending.getLast());
            } else if (apply(entries, event, fenced)) {
                expected++;
            }
        }
        return counter() == expected;
    }

    private LoggedRequest draft(TransactionDraft draft, List<LoggedRequest> pending, boolean fails) throws IOException {
        var fence = node.engine.drafts().fence();
        draft.begin(1 << 30);
        for (var earlier : pending) {
            if (earlier.drafted().orElseThrow().fence() != fence) continue;
            var _ = run(draft, earlier.statements().getFirst().sql());
            fence = earlier.drafted().orElseThrow().nextFence();
        }
        var read = (Value.Int) ((StatementResult.Selected) run(draft, "SELECT n FROM c"))
                .rows()
                .getFirst()
                .getFirst();
        var texts = List.of(Statement.of("UPDATE c SET n = " + (read.value() + 1)), Statement.of("UPDATE c SET n = -1"))
                .subList(0, fails ? 2 : 1);
        var steps = texts.stream()
                .map(_ -> new LoggedTransaction.Step(0, 0, 0, false, 1))
                .toList();
        return LoggedRequest.commit(
                texts, new LoggedTransaction(fence, random.nextLong(), steps), 1_000_000, Optional.empty());
    }

    private static StatementResult run(TransactionDraft draft, String sql) throws IOException {
        var request = new LoggedRequest(
                Request.Kind.REQUEST,
                List.of(Statement.of(sql)),
                false,
                0,
                0,
                1_000_000,
                Optional.empty(),
                Optional.of(new Exact(0, 0, false)),
                Optional.empty());
        var outcome = draft.run(new DraftRequest(
                request, Duration.ofMinutes(1), Duration.ofMinutes(1), draft.roomBytes(), Optional::empty));
        return ((TransactionDraft.Outcome.Ran) outcome).result();
    }

    private boolean apply(Map<Character, LoggedRequest> entries, char name, boolean fenced) {
        var entry = entries.get(name);
        var drafted = entry.drafted().orElseThrow();
        var always = new LoggedTransaction(node.engine.drafts().fence(), drafted.nextFence(), drafted.steps());
        var applied =
                fenced ? entry : LoggedRequest.commit(entry.statements(), always, entry.stepBudget(), Optional.empty());
        return node.apply(List.of(applied)).getFirst() instanceof RequestResult.Answered(var results)
                && results.getFirst() instanceof StatementResult.Selected;
    }

    private long counter() {
        return Long.parseLong(node.rows("SELECT n FROM c").getFirst());
    }
}
