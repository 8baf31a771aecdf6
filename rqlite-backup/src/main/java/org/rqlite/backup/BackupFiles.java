// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.storage.StorageProvider;

/// The files of settings that a command line names.
///
/// @param backup `-auto-backup`; empty for none
/// @param restore `-auto-restore`; likewise
public record BackupFiles(String backup, String restore) {
    /// Reads the settings of backups.
    ///
    /// @param kinds of storage by type; asked only if there is a file
    /// @throws BackupException if they are wrong
    public Optional<BackupSettings> readBackup(Supplier<Map<String, StorageProvider>> kinds) {
        return read("auto-backup", backup, SettingsFile.Use.BACKUP, kinds);
    }

    /// The same for the restore.
    public Optional<BackupSettings> readRestore(Supplier<Map<String, StorageProvider>> kinds) {
        return read("auto-restore", restore, SettingsFile.Use.RESTORE, kinds);
    }

    private Optional<BackupSettings> read(
            String flag, String file, SettingsFile.Use use, Supplier<Map<String, StorageProvider>> kinds) {
        if (file.isEmpty()) return Optional.empty();
        try {
            return Optional.of(SettingsFile.read(
                    Path.of(file), backup.equals(restore) ? SettingsFile.Use.BOTH : use, kinds.get()));
        } catch (BackupException e) {
            throw new BackupException("failed to parse " + flag + " file " + e.getMessage());
        }
    }
}
