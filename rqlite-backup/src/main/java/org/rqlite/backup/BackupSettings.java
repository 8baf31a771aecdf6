// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.time.Duration;
import org.rqlite.api.Backup;

/// What a file of `-auto-backup` or `-auto-restore` says.
///
/// @param catalog where the backups are; closed by whoever has read the file
/// @param uploads how they are made
/// @param download how one is fetched for a restore
public record BackupSettings(Catalog catalog, Uploads uploads, Fetch download) {
    /// How backups are made.
    ///
    /// @param interval between two; zero in a file that is not for backups
    /// @param form of the copy
    /// @param compress by gzip
    /// @param keep which of them
    public record Uploads(Duration interval, Backup.Form form, boolean compress, Keep keep) {
        static final Uploads NONE = new Uploads(Duration.ZERO, Backup.Form.ROLLBACK_FILE, true, new Keep.All());
    }

    /// How a backup is fetched.
    ///
    /// @param timeout of fetching and unpacking
    /// @param continueOnFailure whether the cluster begins empty if that fails
    public record Fetch(Duration timeout, boolean continueOnFailure) {
        static final Fetch DEFAULT = new Fetch(Duration.ofSeconds(30), false);
    }
}
