// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.nio.file.Path;
import java.util.Optional;

/// Where a person says that a backup is.
public sealed interface BackupPlace {
    /// A path or a URL.
    ///
    /// @param text as it was given
    record Address(String text) implements BackupPlace {}

    /// The storage that a file of `-auto-backup` or `-auto-restore` describes.
    ///
    /// @param settings that file
    /// @param name of one backup there; empty for the one that a restore would take
    record Configured(Path settings, Optional<String> name) implements BackupPlace {}
}
