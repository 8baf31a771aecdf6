// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.testkit.Tier;

/// Random programs get the same answers from a node as from plain SQLite, and leave the same contents.
///
/// `-Drqlite.seconds=N` sets the duration. `-Drqlite.seed=N` runs only that program, or with a duration begins there.
class OracleIT {
    private static final int FAILURES_MAX = 10;

    private final Map<String, Long> counts = new TreeMap<>();

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // the duration bounds the run, and each request has a deadline
    void s18AnswersAndContentsAreThoseOfPlainSqlite(@TempDir Path folder) {
        var given = Optional.ofNullable(Long.getLong("rqlite.seed"));
        var duration = Duration.ofSeconds(Long.getLong("rqlite.seconds", given.isPresent() ? 0 : Tier.choose(15, 60)));
        long first = given.orElseGet(System::nanoTime);
        var seed = first;
        var failures = new ArrayList<String>();
        // a short silence, so that transactions lose their drafts
        try (var node = new TestNode(folder.resolve("data"), "-tx-silence=30ms").start()) {
            var begun = System.nanoTime();
            do {
                difference(node, seed++).ifPresent(failures::add);
            } while (System.nanoTime() - begun < duration.toNanos() && failures.size() < FAILURES_MAX && node.ready());
            if (!node.ready()) failures.add("the node is not ready after -Drqlite.seed=" + (seed - 1));
        }

        System.out.printf("OracleIT: seed=%d programs=%d %s failed=%d%n", first, seed - first, counts, failures.size());
        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    }

    /// Prints the program up to its first difference, if it has one.
    private Optional<String> difference(TestNode node, long seed) {
        var script = new ArrayList<String>();
        try (var oracle = new Oracle()) {
            empty(node);
            new Trial(node.client(), oracle, script, counts).run(new Program(seed));
            return Optional.empty();
        } catch (AssertionError | CompletionException | SQLException e) {
            var failure = "-Drqlite.seed=" + seed + " differs at: " + e.getMessage();
            System.out.printf("-- program %d%n%s%n%s%n%n", seed, String.join("\n", script), failure);
            return Optional.of(failure);
        }
    }

    private static void empty(TestNode node) {
        var sql = new StringBuilder("PRAGMA foreign_keys = OFF; PRAGMA recursive_triggers = OFF; ");
        // a virtual table comes before its shadow tables, and takes them along
        var tables = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' ORDER BY name";
        for (var row : node.client().query(tables)) sql.append("DROP TABLE IF EXISTS %s; ".formatted(row.getFirst()));
        node.execute(sql + "PRAGMA case_sensitive_like = OFF");
    }
}
