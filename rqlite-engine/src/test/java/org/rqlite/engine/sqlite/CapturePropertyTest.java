// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.testkit.Tier;

/// The changes of random requests rebuild the database, and are the same whatever the grouping and the
/// restarts (C1, C2). `-Drqlite.seeds=` tries more.
class CapturePropertyTest {
    private static final String[] SCHEMA = {
        "CREATE TABLE plain(a INTEGER PRIMARY KEY, b TEXT COLLATE NOCASE UNIQUE, c REAL CHECK(c <> 7))",
        "CREATE TABLE bare(a INT PRIMARY KEY, b NOT NULL DEFAULT x UNIQUE, c) WITHOUT ROWID",
        "CREATE TABLE keyed(a, b TEXT, c, PRIMARY KEY(b COLLATE NOCASE DESC, c), UNIQUE(a)) WITHOUT ROWID",
        "CREATE TABLE new(unstored AS (a + c) UNIQUE, a, b, c REAL, d AS (upper(b) || a) STORED UNIQUE, rowid, f, g, h, i)",
        "CREATE TABLE partial(a, b, c)",
        "CREATE UNIQUE INDEX partial_b ON partial(lower(b) DESC, c % 2) WHERE partial.a >= 3",
        "CREATE TABLE child(a UNIQUE, b, c REFERENCES plain ON DELETE CASCADE ON UPDATE CASCADE)",
        "CREATE TABLE tree(a INTEGER PRIMARY KEY, b UNIQUE, c REFERENCES tree ON DELETE SET NULL ON UPDATE CASCADE)",
    };
    private static final List<String> TABLES =
            List.of("plain", "plain", "bare", "keyed", "new", "partial", "child", "tree", "other");

    @TempDir
    Path folder;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("rqlite.seeds", Tier.choose(3, 30)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aModelThatIsFedByTheChangesEqualsTheDatabase(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        var requests = Stream.generate(() -> request(random)).limit(300).toList();
        var model = new ChangeModel();
        try (var engine = TestEngine.open(folder, ConnectionState.founding(true), 64)) {
            engine.engine.capture(ChangeModel.ALL, model);
            assertThat(engine.execute(SCHEMA)).noneMatch(StatementResult.Failed.class::isInstance);

            for (var from = 0; from < requests.size(); from += 10) {
                var some = requests.subList(from, from + 10);
                assertThat(engine.apply(some).toString())
                        .doesNotContain(SchemaText.CAPTURE_PREFIX, "no such column: NEW");
                model.assertEquals(
                        engine,
                        "seed " + seed + " after "
                                + some.stream().map(LoggedRequest::statements).toList());
            }
        }
        for (var table : TABLES.subList(0, 6))
            assertThat(model.told).anyMatch(change -> change.contains("table=" + table));
        assertAlike(SCHEMA, requests, seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void budgetsVirtualTablesAndRollbacksEndAlikeEverywhere(int seed) throws IOException {
        var schema = new ArrayList<>(List.of(RandomRequests.SCHEMA));
        if (seed % 3 == 0) schema.addAll(List.of(RandomRequests.VIRTUAL_TABLE, RandomRequests.DEFERRED_TABLE));

        assertAlike(schema.toArray(String[]::new), new RandomRequests(seed).next(150), seed);
    }

    private void assertAlike(String[] schema, List<LoggedRequest> requests, int seed) throws IOException {
        assertThat(history(schema, requests, 1, 40))
                .as("seed %s", seed)
                .containsExactlyElementsOf(history(schema, requests, 64, requests.size()));
    }

    private List<String> history(String[] schema, List<LoggedRequest> requests, int groupSize, int restartInterval)
            throws IOException {
        var own = Files.createDirectory(folder.resolve("groups-of-" + groupSize));
        var model = new ChangeModel();
        var engine = TestEngine.open(own, ConnectionState.founding(true), 64);
        engine.execute(schema);
        for (var from = 0; from < requests.size(); from += groupSize) {
            if (from % restartInterval == 0) engine = TestEngine.restarted(engine, own);
            engine.engine.capture(ChangeModel.ALL, model);
            engine.apply(requests.subList(from, Math.min(from + groupSize, requests.size())));
        }
        model.told.addAll(engine.dump());
        engine.close();
        return model.told;
    }

    private static LoggedRequest request(SplittableRandom random) {
        var texts = Stream.generate(() -> Statement.of(text(random)))
                .limit(random.nextInt(1, 4))
                .toList();
        return new LoggedRequest(
                Request.Kind.EXECUTE,
                texts,
                random.nextInt(4) == 0,
                TestEngine.TIME,
                random.nextLong(),
                random.nextInt(10) == 0 ? 1000 : 1_000_000_000,
                Optional.empty());
    }

    private static String text(SplittableRandom random) {
        var table = TABLES.get(random.nextInt(TABLES.size()));
        var conflict =
                pick(random, "", "OR REPLACE ", "OR REPLACE ", "OR REPLACE ", "OR IGNORE ", "OR FAIL ", "OR ROLLBACK ");
        var insert = "INSERT " + conflict + "INTO " + table + "(a, b, c) VALUES" + row(random);
        var number = random.nextInt(1, 9);
        return switch (random.nextInt(14)) {
            case 0, 1, 2 ->
                "UPDATE " + conflict + table + " SET "
                        + pick(random, "a = a % 8 + 1", "a = " + number, "c = " + number, "b = " + word(random))
                        + " WHERE a > " + random.nextInt(8);
            case 3 ->
                "DELETE FROM " + table
                        + pick(random, "", " WHERE a = " + number, " WHERE c = " + number + " RETURNING *");
            case 4 -> insert + " ON CONFLICT DO UPDATE SET c = excluded.c";
            case 5 ->
                "SAVEPOINT s; " + text(random) + pick(random, "; ROLLBACK TO s; ", "; ") + text(random) + "; RELEASE s";
            case 6 -> definition(random, table);
            case 7, 8, 9 -> insert + ", " + row(random) + ", " + row(random);
            default -> insert;
        };
    }

    private static String definition(SplittableRandom random, String table) {
        return pick(
                random,
                "ALTER TABLE " + table + " ADD extra",
                "ALTER TABLE " + table + " DROP extra",
                "CREATE TABLE other(a UNIQUE ON CONFLICT REPLACE, b, c REFERENCES other(a) ON DELETE CASCADE)",
                "ALTER TABLE other RENAME TO renamed",
                "DROP TABLE IF EXISTS " + pick(random, "other", "renamed"),
                "CREATE UNIQUE INDEX more ON " + table + "(c)",
                "DROP INDEX more",
                "CREATE TRIGGER copy AFTER INSERT ON partial BEGIN REPLACE INTO bare(a, b) VALUES(new.a, new.b); END",
                "CREATE TRIGGER copy AFTER INSERT ON plain BEGIN UPDATE plain SET c = 1 WHERE a = new.a; END",
                "CREATE TRIGGER copy AFTER UPDATE ON bare BEGIN SELECT RAISE(IGNORE); END",
                "DROP TRIGGER copy",
                "PRAGMA recursive_triggers = " + random.nextBoolean(),
                "CREATE TEMP TABLE bare(a, b, c); INSERT INTO bare VALUES" + row(random)
                        + "; REPLACE INTO main.bare(a, b, c) SELECT * FROM bare",
                "ANALYZE");
    }

    private static String row(SplittableRandom random) {
        return "(" + random.nextInt(1, 9) + ", " + word(random) + ", " + random.nextInt(1, 9) + ")";
    }

    private static String word(SplittableRandom random) {
        return pick(random, "'x'", "'X'", "'y'", "'Y'", "'z'", "1", "'1'", "x'00'", "NULL");
    }

    private static String pick(SplittableRandom random, String... texts) {
        return texts[random.nextInt(texts.length)];
    }
}
