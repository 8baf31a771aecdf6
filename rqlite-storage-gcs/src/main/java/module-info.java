// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Storage of type `gcs` for backups. Exports nothing.
@NullMarked
module org.rqlite.storage.gcs {
    requires java.net.http;
    requires org.rqlite.api;
    requires tools.jackson.core;
    requires static org.jspecify;

    provides org.rqlite.api.storage.StorageProvider with
            org.rqlite.storage.gcs.GcsStorageProvider;
}
