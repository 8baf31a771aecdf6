// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import java.util.Map;
import java.util.Optional;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;

/// Storage of type `s3`.
public final class S3StorageProvider implements StorageProvider {
    /// For the service loader.
    public S3StorageProvider() {}

    @Override
    public String type() {
        return "s3";
    }

    @Override
    public Storage open(StorageSettings settings) {
        return new S3Storage(S3Config.read(settings));
    }

    @Override
    public Optional<Map<String, String>> settingsOf(String url) {
        if (!url.startsWith("s3://")) return Optional.empty();
        var parts = url.substring("s3://".length()).split("/", 2);
        var endpoint = S3Config.variable("AWS_ENDPOINT_URL_S3").or(() -> S3Config.variable("AWS_ENDPOINT_URL"));
        return Optional.of(Map.of(
                "bucket",
                parts[0],
                "path",
                parts.length > 1 ? parts[1] : "",
                "endpoint",
                endpoint.orElse(""),
                "force_path_style",
                String.valueOf(endpoint.isPresent())));
    }
}
