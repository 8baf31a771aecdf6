// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.rqlite.api.Change;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Value;
import org.rqlite.engine.log.Sections;
import org.rqlite.store.CaptureWish;
import org.rqlite.store.KeptChanges;
import org.rqlite.store.change.ChangeFolder.Range;
import org.rqlite.store.disk.ForcedFile;
import org.rqlite.testkit.Seeds;

class ChangeFolderTest {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final Sections FEED = sections(new CaptureWish(Duration.ofHours(1), Optional.empty(), false));
    private static final Sections WEBHOOK = sections(new CaptureWish(Duration.ZERO, Optional.of(""), true));

    @TempDir
    Path data;

    private static Sections sections(CaptureWish wish) {
        return Sections.NONE.with(CaptureState.WISHES, CaptureState.encode(Map.of("1", wish)));
    }

    private ChangeWriter open(long clean, Sections sections) throws IOException {
        return new ChangeWriter(ChangeFolder.open(data, new ChangeFolder.Limits(1 << 20, 0), clean, sections));
    }

    /// Every third entry has no changes, and every third has two parts.
    private static List<Change> changes(long index) {
        var values = List.of(new Value.Int(index), new Value.Text("é".repeat(9000)), Value.NULL);
        return Collections.nCopies(
                (int) (index % 3 * 3 / 2),
                new Change.OfRow(
                        Change.Operation.INSERT, "t", 0, -index, List.of("a", "b", "c"), List.of(), values, ""));
    }

    private static List<Change> changes(long after, long through) {
        return LongStream.rangeClosed(after + 1, through)
                .boxed()
                .flatMap(index -> changes(index).stream())
                .toList();
    }

    private static void apply(ChangeWriter writer, long through) throws IOException {
        for (var index = writer.folder().applied() + 1; index <= through; index++) {
            for (var change : changes(index)) writer.add(index, index, change);
            if (index % 2 == 0 || index == through)
                writer.publish(index, writer.folder().state());
        }
    }

    private static List<Object> read(ChangeFolder folder, long after) {
        var all = new ArrayList<Object>();
        try (var kept = folder.read(after, _ -> {})) {
            for (var item = kept.next(); !(item instanceof KeptChanges.End); item = kept.next())
                all.addAll(item instanceof KeptChanges.Part part ? part.changes() : List.of(item));
        }
        return all;
    }

    private Map<Path, Long> sizes() throws IOException {
        try (var files = Files.list(data.resolve(ChangeFolder.NAME))) {
            return new TreeMap<>(files.collect(
                    Collectors.toMap(file -> file, file -> file.toFile().length())));
        }
    }

    @ParameterizedTest
    @Seeds(40)
    void crashesThatTearWhatWasNotForcedLoseAndRepeatNothingC3(RandomGenerator random) throws IOException {
        var clean = 0L;
        while (clean < 20) {
            Map<Path, Long> forced;
            try (var writer = open(clean, FEED)) {
                var snapshot = clean + random.nextInt(1, 9);
                apply(writer, snapshot);
                writer.force(snapshot, writer.folder().state());
                forced = sizes();
                if (random.nextInt(4) > 0) clean = snapshot; // otherwise the snapshot has failed
                apply(writer, snapshot + random.nextInt(9));

                var after = random.nextLong(snapshot);
                assertThat(read(writer.folder(), after))
                        .isEqualTo(changes(after, writer.folder().applied()));
            }
            for (var file : sizes().entrySet())
                ForcedFile.cut(
                        file.getKey(), random.nextLong(forced.getOrDefault(file.getKey(), 0L), file.getValue() + 1));
        }
    }

    @ParameterizedTest
    @Seeds(40)
    void damageIsAHoleAndThenAGapC4(RandomGenerator random) throws IOException {
        try (var writer = open(0, FEED)) {
            apply(writer, 14);
            var files = List.copyOf(sizes().keySet());
            var file = files.get(random.nextInt(2));
            var bytes = Files.readAllBytes(file);
            var at = random.nextInt(bytes.length - Frame.HEAD_BYTES);
            bytes[at] ^= 1;
            Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at));
            var folder = writer.folder();

            assertThatThrownBy(() -> read(folder, 0)).isInstanceOf(OverloadedException.class);
            apply(writer, 20);
            var hole = folder.hole(new Range(0, 20)).orElseThrow();
            folder.giveUp(hole);

            var expected = new ArrayList<Object>(changes(0, hole.after()));
            expected.add(new KeptChanges.Gap(hole.after() + 1, hole.through()));
            expected.addAll(changes(hole.through(), 20));
            assertThat(read(folder, 0)).isEqualTo(expected);
        }
    }

    @Test
    void undeliveredChangesGoOnlyForLackOfRoomC5() throws IOException {
        try (var writer = open(0, WEBHOOK)) {
            var folder = writer.folder();
            apply(writer, 30);
            folder.prune(100 * HOUR_MILLIS);
            assertThat(read(folder, 0)).isEqualTo(changes(0, 30));

            apply(writer, 200);
            folder.prune(0);

            assertThat(sizes().values().stream().mapToLong(size -> size).sum()).isBetween(800_000L, 1L << 20);
            assertThat(read(folder, 0).getFirst()).isEqualTo(new KeptChanges.Gap(1, folder.oldest()));
            assertThat(read(folder, folder.oldest())).isEqualTo(changes(folder.oldest(), 200));
            assertThat(folder.dropped()).isPositive();
        }
    }

    @Test
    void filesGoWhenTheyAreOldAndWhenCaptureEnds() throws IOException {
        try (var writer = open(0, FEED)) {
            var folder = writer.folder();
            apply(writer, 30);

            folder.prune(HOUR_MILLIS + 15);
            assertThat(folder.oldest()).isBetween(8L, 15L);

            writer.publish(31, CaptureState.of(Sections.NONE));
            folder.prune(0);
            assertThat(sizes()).isEmpty();
        }
    }
}
