// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Storage of type `file` for backups. Exports nothing.
@NullMarked
module org.rqlite.storage.file {
    requires org.rqlite.api;
    requires static org.jspecify;

    provides org.rqlite.api.storage.StorageProvider with
            org.rqlite.storage.file.FileStorageProvider;
}
