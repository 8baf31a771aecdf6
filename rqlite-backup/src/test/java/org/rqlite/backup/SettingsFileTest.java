// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.Backup;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.backup.BackupSettings.Fetch;
import org.rqlite.backup.BackupSettings.Uploads;

class SettingsFileTest {
    static final Map<String, StorageProvider> KINDS = Map.of("file", fileStorage());

    private static final String PLACE = "'type': 'file', 'sub': {'dir': '/backups', 'name': 'db'}";

    @TempDir
    Path folder;

    @Test
    void defaultsAreRqlites() throws IOException {
        var backup = read("PLACE, 'interval': 60000000000", SettingsFile.Use.BACKUP);

        assertThat(backup.uploads())
                .isEqualTo(new Uploads(Duration.ofMinutes(1), Backup.Form.ROLLBACK_FILE, true, new Keep.All()));
        assertThat(backup.catalog().stamped()).isFalse();
        assertThat(read("PLACE", SettingsFile.Use.RESTORE).download())
                .isEqualTo(new Fetch(Duration.ofSeconds(30), false));
    }

    @Test
    void oneFileForBothFlagsTakesTheKeysOfBoth() throws IOException {
        var file = write(
                        "PLACE, 'Version': 1, 'interval': '1h', 'timestamp': true, 'vacuum': true, 'no_compress': true, 'keep': '30d', 'timeout': '5m', 'continue_on_failure': true")
                .toString();

        var read = new BackupFiles(file, file).readRestore(() -> KINDS).orElseThrow();

        assertThat(read.uploads())
                .isEqualTo(new Uploads(Duration.ofHours(1), Backup.Form.VACUUMED_FILE, false, new Keep.Days(30)));
        assertThat(read.download()).isEqualTo(new Fetch(Duration.ofMinutes(5), true));
        assertThat(read.catalog().stamped()).isTrue();
        assertThat(read.catalog().location()).isEqualTo("/backups/db");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "BACKUP | PLACE | invalid interval",
                "BACKUP | PLACE, 'interval': 300 | with its unit",
                "BACKUP | PLACE, 'intervall': '1m' | unknown key intervall, did you mean interval?",
                "BACKUP | PLACE, 'interval': '1m', 'timeout': '1m' | unknown key timeout",
                "BACKUP | PLACE, 'interval': '1m', 'keep': 3 | keep needs \"timestamp\": true",
                "BACKUP | PLACE, 'interval': '1m', 'keep': 0 | keep must be a whole number from 1",
                "BACKUP | PLACE, 'interval': '1m', 'keep': '3h' | or of days such as",
                "RESTORE | PLACE, 'vacuum': true | unknown key vacuum",
                "RESTORE | PLACE, 'timeout': 30 | invalid timeout",
                "RESTORE | PLACE, 'version': 2 | version must be",
                "RESTORE | 'sub': {} | type is missing",
                "RESTORE | 'type': 's3' | unsupported storage type s3: this installation has [file]",
                "RESTORE | 'type': 'file' | sub.dir is missing: give the absolute path of a directory; sub.name is missing",
                "RESTORE | 'type': 'file', 'sub': {'dir': 'b', 'name': 'db'} | sub.dir must be an absolute path",
                "RESTORE | 'type': 'file', 'sub': {'dir': '/b', 'name': '../db'} | sub.name must be a simple file name",
                "RESTORE | 'type': 'file', 'sub': {'secret': 'hunter2'} | unknown key sub.secret",
                "RESTORE | 'type': 'file' 'secret': 'hunter2' | line 1"
            })
    void aFaultIsNamedWithItsCureAndNoSecret(SettingsFile.Use use, String members, String message) {
        assertThatThrownBy(() -> read(members, use))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith(folder.toString())
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    private BackupSettings read(String members, SettingsFile.Use use) throws IOException {
        return SettingsFile.read(write(members), use, KINDS);
    }

    private Path write(String members) throws IOException {
        return Files.writeString(
                folder.resolve("settings.json"),
                "{" + members.replace("PLACE", PLACE).replace('\'', '"') + "}");
    }

    private static StorageProvider fileStorage() {
        // in a node the server loads it
        SettingsFileTest.class.getModule().addUses(StorageProvider.class);
        return ServiceLoader.load(StorageProvider.class).findFirst().orElseThrow();
    }
}
