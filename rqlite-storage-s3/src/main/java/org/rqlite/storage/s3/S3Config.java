// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.rqlite.api.storage.StorageSettings;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// Where the bucket is, and who asks.
///
/// @param endpoint empty for Amazon's
/// @param region empty to find it as Amazon's tools do
/// @param keys empty likewise; their `toString` hides the secret
/// @param bucket exists
/// @param path key of the backup
/// @param pathStyle whether the bucket is named in the path, not in the host
record S3Config(
        Optional<URI> endpoint,
        Optional<String> region,
        Optional<AwsBasicCredentials> keys,
        String bucket,
        String path,
        boolean pathStyle) {
    private static final Duration CONNECT_MAX = Duration.ofSeconds(10);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);
    private static final Duration REQUEST_MAX = Duration.ofMinutes(5);

    static S3Config read(StorageSettings settings) {
        var endpoint = settings.endpoint("endpoint");
        var region = settings.text("region");
        var id = settings.text("access_key_id").filter(text -> !text.isBlank());
        var secret = settings.text("secret_access_key").filter(text -> !text.isBlank());
        if (id.isPresent() != secret.isPresent()) {
            settings.fault(
                    id.isPresent() ? "secret_access_key" : "access_key_id",
                    "is missing: give both keys, or neither to take the credentials of the environment");
        }
        var bucket = settings.required("bucket", "the name of a bucket that exists");
        var path = settings.required("path", "the key of the backup, such as backups/db.sqlite.gz");
        if (path.endsWith("/")) settings.fault("path", "must end with a name, such as backups/db.sqlite.gz");
        var keys = id.flatMap(given -> secret.map(key -> AwsBasicCredentials.create(given, key)));
        return new S3Config(endpoint, region, keys, bucket, path, settings.toggle("force_path_style"));
    }

    static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    /// Empty, or ends with a slash.
    String folder() {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /// The endpoint, unless it is Amazon's.
    Optional<URI> otherService() {
        return endpoint.filter(url -> !url.toString().endsWith("amazonaws.com"));
    }

    /// Makes a client, which may ask the machine's metadata service for the region.
    S3Client client() {
        var scheme = endpoint.map(URI::getScheme).orElse("https"); // picks HTTP_PROXY or HTTPS_PROXY
        var builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_MAX)
                        .socketTimeout(SILENCE_MAX)
                        .proxyConfiguration(proxy -> proxy.scheme(scheme)))
                .overrideConfiguration(all -> all.apiCallAttemptTimeout(REQUEST_MAX))
                // many other services refuse the newer checksums and signed chunks; all know Content-MD5
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .forcePathStyle(pathStyle);
        endpoint.ifPresent(builder::endpointOverride);
        keys.map(StaticCredentialsProvider::create).ifPresent(builder::credentialsProvider);
        region.or(() -> variable("AWS_REGION"))
                .or(() -> variable("AWS_DEFAULT_REGION"))
                .or(() -> otherService().map(_ -> "us-east-1"))
                .map(Region::of)
                .ifPresent(builder::region);
        return builder.build();
    }
}
