// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Storage of type `gcs` for backups. Exports nothing.
@NullMarked
module org.rqlite.storage.gcs {
    requires org.rqlite.api;
    // reads JSON
    requires org.rqlite.disco.config;
    requires static org.jspecify;

    provides org.rqlite.api.storage.StorageProvider with
            org.rqlite.storage.gcs.GcsStorageProvider;
}
