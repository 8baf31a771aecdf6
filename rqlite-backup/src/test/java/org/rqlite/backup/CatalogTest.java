// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChecksumDoesNotCountForWhatWasWrittenOrMovedOverItsBackup(boolean ofARelease) throws IOException {
        var older = Files.writeString(folder.resolve("older"), "moved");
        Files.setLastModifiedTime(older, FileTime.from(Instant.EPOCH));

        store("ours", ofARelease);
        Files.writeString(folder.resolve(NEW), "over");
        assertThat(restored(catalog)).isEqualTo("over");
        assertThat(catalog.newest().orElseThrow().stored().sha256()).isEmpty();

        store("ours", ofARelease);
        Files.move(older, folder.resolve(NEW), StandardCopyOption.REPLACE_EXISTING);
        assertThat(restored(catalog)).isEqualTo("moved");
    }

    @Test
    void aBackupThatChangedWithoutBeingWrittenIsRefused() throws IOException {
        store("ours", false);
        var time = Files.getLastModifiedTime(folder.resolve(NEW));

        Files.setLastModifiedTime(Files.writeString(folder.resolve(NEW), "0urs"), time);
        assertThatThrownBy(() -> restored(catalog)).hasMessageContaining("it fails its checksum");

        Files.writeString(folder.resolve(NEW + ".sha256"), sumOf("ours")); // as a release writes it: after the backup
        assertThatThrownBy(() -> restored(catalog)).hasMessageContaining("it fails its checksum");
    }

    /// Stores a backup and its checksum, and waits until the file system's clock has moved on.
    private void store(String content, boolean ofARelease) throws IOException {
        Files.writeString(folder.resolve(NEW), content);
        var sum = folder.resolve(NEW + ".sha256");
        if (ofARelease) Files.writeString(sum, sumOf(content));
        else catalog.storage().putText(NEW + ".sha256", sumOf(content));
        var clock = folder.resolve("clock");
        do Files.writeString(clock, "tick");
        while (Files.getLastModifiedTime(clock).compareTo(Files.getLastModifiedTime(sum)) <= 0);
    }

    private static String sumOf(String content) {
        return Sha256.line(HexFormat.of().formatHex(Sha256.digest().digest(content.getBytes(UTF_8))), NEW);
    }

    private static String restored(Catalog from) throws IOException {
        var bytes = new ByteArrayOutputStream();
        from.open().unpack(bytes::write);
        return bytes.toString(UTF_8);
    }
}
