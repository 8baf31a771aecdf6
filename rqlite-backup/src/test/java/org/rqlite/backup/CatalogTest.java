// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");
    private static final String OLD = "20260301000000_db";
    private static final String MIDDLE = "20260308000000_db";
    private static final String NEW = "20260309000000_db";
    private static final List<String> FOREIGN =
            List.of("db", "20200101000000_other_db", "20200101000000_db2", "20209901000000_db", "settings.json");

    @TempDir
    Path folder;

    private Catalog catalog;

    @BeforeEach
    void fill() throws IOException {
        for (var name : FOREIGN) Files.writeString(folder.resolve(name), name);
        for (var name : List.of(OLD, OLD + ".sha256", MIDDLE, NEW)) Files.writeString(folder.resolve(name), name);
        var file = Files.writeString(
                folder.resolve("settings.json"),
                "{'type': 'file', 'timestamp': true, 'sub': {'dir': '%s', 'name': 'db'}}"
                        .replace('\'', '"')
                        .formatted(folder));
        catalog = SettingsFile.read(file, SettingsFile.Use.RESTORE, SettingsFileTest.KINDS)
                .catalog();
    }

    @Test
    void aNumberKeepsTheNewestAndAllThatIsForeign() throws IOException {
        assertThat(catalog.prune(new Keep.Newest(2), NEW, NOW)).isEqualTo(1);

        assertThat(folder.toFile().list())
                .containsAll(FOREIGN)
                .contains(MIDDLE, NEW)
                .hasSize(FOREIGN.size() + 2);
    }

    @Test
    void daysKeepTheYoungAndAlwaysTheNewest() throws IOException {
        assertThat(catalog.prune(new Keep.Days(3), NEW, NOW)).isEqualTo(1);
        assertThat(catalog.prune(new Keep.Days(1), MIDDLE, NOW)).isZero();
        assertThat(catalog.prune(new Keep.Days(1), NEW, NOW)).isEqualTo(1);

        assertThat(folder.toFile().list()).containsAll(FOREIGN).contains(NEW).hasSize(FOREIGN.size() + 1);
    }

    @Test
    void aNewNameSortsLastWhateverTheClockSays() {
        assertThat(catalog.nextName(NOW, NEW)).isEqualTo("20260310120000_db");
        assertThat(catalog.nextName(Instant.EPOCH, NEW)).isEqualTo("20260309000001_db");
    }

    @Test
    void aRestoreTakesTheNameAsGivenElseTheNewest() throws IOException {
        var plain = new Catalog(catalog.storage(), false);
        assertThat(restored(catalog)).isEqualTo(NEW);
        assertThat(restored(plain)).isEqualTo("db");

        Files.delete(folder.resolve("db"));

        assertThat(restored(plain)).isEqualTo(NEW);
    }

    private static String restored(Catalog from) throws IOException {
        var bytes = new ByteArrayOutputStream();
        from.open().unpack(bytes::write);
        return bytes.toString(UTF_8);
    }
}
