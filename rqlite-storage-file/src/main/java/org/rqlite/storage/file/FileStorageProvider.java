// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.file;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;

/// Storage of type `file`.
public final class FileStorageProvider implements StorageProvider {
    private static final String SCHEME = "file://";

    /// For the service loader.
    public FileStorageProvider() {}

    @Override
    public String type() {
        return "file";
    }

    @Override
    public Storage open(StorageSettings settings) {
        var dir = settings.required("dir", "the absolute path of a directory");
        var name = settings.required("name", "the name of the backup's file");
        if (!dir.isEmpty() && (!dir.startsWith("/") || dir.contains("\0"))) {
            settings.fault("dir", "must be an absolute path, such as /var/backups/rqlite");
            dir = "";
        }
        if (name.contains("/")
                || name.contains("\0")
                || Set.of(".", "..", FileStorage.METADATA).contains(name)) {
            settings.fault("name", "must be a simple file name without path separators, such as db.sqlite.gz");
        }
        return new FileStorage(Path.of(dir), name);
    }

    @Override
    public Optional<Map<String, String>> settingsOf(String url) {
        if (!url.startsWith(SCHEME + "/")) return Optional.empty();
        var name = url.lastIndexOf('/') + 1;
        return Optional.of(Map.of("dir", url.substring(SCHEME.length(), name), "name", url.substring(name)));
    }
}
