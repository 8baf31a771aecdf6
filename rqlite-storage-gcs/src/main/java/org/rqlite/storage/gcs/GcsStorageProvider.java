// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;

/// Storage of type `gcs`.
public final class GcsStorageProvider implements StorageProvider {
    private static final System.Logger LOG = System.getLogger(GcsStorageProvider.class.getName());
    private static final String KEY_VARIABLE = "GOOGLE_APPLICATION_CREDENTIALS";

    /// For the service loader.
    public GcsStorageProvider() {}

    @Override
    public String type() {
        return "gcs";
    }

    @Override
    public Storage open(StorageSettings settings) {
        var endpoint = settings.endpoint("endpoint").orElse(URI.create("https://storage.googleapis.com"));
        if (settings.text("project_id").isPresent()) {
            LOG.log(
                    Level.WARNING,
                    "sub.project_id has no effect: the bucket name is sufficient, and no bucket is created");
        }
        var bucket = settings.required("bucket", "the name of a bucket that exists");
        var name = settings.required("name", "the name of the object, such as backups/db.sqlite.gz");
        if (name.endsWith("/")) settings.fault("name", "must not end with a slash: name the object, too");
        var key = settings.text("credentials_path").orElse(System.getenv().getOrDefault(KEY_VARIABLE, ""));
        try {
            if (key.isEmpty())
                settings.fault(
                        "credentials_path", "is missing: give a service account's key file, or set " + KEY_VARIABLE);
            else ServiceAccount.read(key);
        } catch (IOException e) {
            settings.fault("credentials_path", "is of no use: " + e.getMessage());
        }
        return new GcsStorage(new GcsClient(endpoint, key), bucket, name);
    }

    @Override
    public Optional<Map<String, String>> settingsOf(String url) {
        if (!url.startsWith("gs://")) return Optional.empty();
        var parts = url.substring("gs://".length()).split("/", 2);
        return Optional.of(Map.of("bucket", parts[0], "name", parts.length > 1 ? parts[1] : ""));
    }
}
