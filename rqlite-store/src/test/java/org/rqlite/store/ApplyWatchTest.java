// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Readiness;
import org.rqlite.store.apply.ApplyPosition;
import org.rqlite.store.apply.ApplyWatch;
import org.rqlite.store.apply.StatementText;

class ApplyWatchTest {
    private static final String SQL = "UPDATE t2 SET a = 'secret'";

    private final ApplyWatch watch = new ApplyWatch();

    @Test
    void logsALongEntryOnceAMinuteAndOnceWhenItIsOver() {
        try (var log = new TakenLog(ApplyWatch.class.getName())) {
            for (var second = 0; second < 9; second++) look(9001, 1, second);
            for (var second = 9; second <= 100; second++) look(9002, second < 15 ? 1 : 2, second);
            watch.look(Optional.empty(), Duration.ofSeconds(101).toNanos());
            watch.look(Optional.empty(), Duration.ofSeconds(200).toNanos());

            assertThat(log.about(" 900").stream().map(line -> line.replaceFirst(", later writes.*", "")))
                    .containsExactly(
                            "WARNING: still applying request2.2 (" + SQL + ") of the log after 10 s",
                            "WARNING: still applying request2.2 (" + SQL + ") of the log after 70 s",
                            "INFO: finished applying entry2 of the log after 91 s");
            assertThat(watch.stay()).isEmpty();
        }
    }

    @Test
    void aNodeWarnsAfterTenSecondsAndIsNotReadyAfterFiveMinutes() {
        var text = "still applying request 7.1 (UPDATE t2 SET a = ...) of the log after ";
        look(7, 1, 0);

        assertThat(look(7, 1, 9).explain(new Readiness.Ready())).isEqualTo(new Readiness.Ready());
        assertThat(look(7, 1, 10).explain(new Readiness.Ready())).isEqualTo(new Readiness.Ready(text + "10 s"));
        assertThat(look(7, 1, 11).explain(new Readiness.StoreNotReady()))
                .isEqualTo(new Readiness.DatabaseNotOk(text + "11 s"));
        assertThat(look(7, 1, 12).explain(new Readiness.NoLeader(""))).isEqualTo(new Readiness.NoLeader(text + "12 s"));
        assertThat(look(7, 1, 300).explain(new Readiness.Ready()))
                .isEqualTo(new Readiness.DatabaseNotOk(text + "300 s"));
    }

    @Test
    void aStatementIsEscapedAndBounded() {
        assertThat(StatementText.shown("a\n\033[2J" + Character.toString(0x202e) + "é", 20))
                .isEqualTo("a\\n\\u001b[2J\\u202eé");
        assertThat(StatementText.shown("😀".repeat(4), 3)).isEqualTo("😀😀😀...");
        assertThat(StatementText.withoutLiterals("DELETE FROM t1 WHERE pin=1234"))
                .isEqualTo("DELETE FROM t1 WHERE pin=...");
        assertThat(StatementText.withoutLiterals("VACUUM -- for bob")).isEqualTo("VACUUM ...");
    }

    private ApplyWatch.Stay look(long index, int request, long seconds) {
        var position = new ApplyPosition(new LogPosition(index, request), SQL);
        watch.look(Optional.of(position), Duration.ofSeconds(seconds).toNanos());
        return watch.stay().orElseThrow();
    }
}
