// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageSettings;

/// What every kind of storage must do.
abstract class StorageContract {
    static final String NAME = "my db+1.gz";
    static final int SEVERAL_PARTS = (17 << 20) + 1;

    @TempDir
    Path home;

    /// A storage whose backup is called [#NAME].
    abstract Storage in(String folder) throws IOException;

    @ParameterizedTest
    @ValueSource(ints = {1, 8 << 20, SEVERAL_PARTS})
    void aBackupReplacesTheOneBeforeAndComesBackWithItsSum(int size) throws IOException {
        try (var storage = in("size-" + size)) {
            var old = copy(10);
            storage.put(NAME, old);
            storage.putText(NAME + Storage.SUM_SUFFIX, old.sha256());
            var copy = copy(size);

            storage.put(storage.name(), copy);
            assertThat(storage.find(NAME).orElseThrow().sha256()).isNotEqualTo(Optional.of(old.sha256()));
            storage.putText(NAME + Storage.SUM_SUFFIX, copy.sha256());

            assertHolds(storage, copy);
            var stored = storage.find(NAME).orElseThrow();
            assertThat(stored.sha256()).contains(copy.sha256());
            assertThat(Duration.between(stored.time(), Instant.now()).abs()).isLessThan(Duration.ofMinutes(5));
        }
    }

    @Test
    void whatIsNotThereIsNoFailure() throws IOException {
        try (var storage = in("nothing")) {
            storage.delete(NAME);

            assertThat(storage.find(NAME)).isEmpty();
            assertThat(storage.get(NAME)).isEmpty();
            assertThat(names(storage)).isEmpty();
        }
    }

    @Test
    void aListHasTheObjectsOfItsOwnFolder() throws IOException {
        try (var storage = in("list");
                var within = in("list/within");
                var beside = in("list2")) {
            for (var name : List.of("a", "b", "c", "d", "e", NAME)) storage.put(name, copy(1));
            within.put("x", copy(1));
            beside.put("y", copy(1));

            storage.delete("b");

            assertThat(names(storage)).containsExactlyInAnyOrder("a", "c", "d", "e", NAME);
        }
    }

    static void assertHolds(Storage storage, Storage.Copy copy) throws IOException {
        var content = storage.get(NAME).orElseThrow();
        try (var bytes = content.bytes()) {
            assertThat(Arrays.mismatch(bytes.readAllBytes(), Files.readAllBytes(copy.file())))
                    .isEqualTo(-1);
        }
        assertThat(content.sha256()).contains(copy.sha256());
    }

    Storage.Copy copy(int size) throws IOException {
        var bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return new Storage.Copy(Files.write(home.resolve("copy-" + size), bytes), "%064x".formatted(size), 7);
    }

    private static List<String> names(Storage storage) throws IOException {
        var names = new ArrayList<String>();
        storage.list(names::add);
        names.remove("METADATA.json");
        return names;
    }

    record Given(Map<String, String> values) implements StorageSettings {
        @Override
        public Optional<String> text(String key) {
            return Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty());
        }

        @Override
        public boolean toggle(String key) {
            return values.containsKey(key);
        }

        @Override
        public void fault(String key, String text) {
            throw new IllegalArgumentException(key + " " + text);
        }

        Given with(String key, String value) {
            var changed = new TreeMap<>(values);
            changed.put(key, value);
            return new Given(changed);
        }
    }
}
