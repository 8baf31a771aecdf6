// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.storage.StorageSettings;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.endpoints.EndpointUrl;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;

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
        var builder = S3Client.builder()
                .httpClientBuilder(new S3Connections())
                .overrideConfiguration(all -> all.apiCallAttemptTimeout(REQUEST_MAX))
                // many other services refuse the newer checksums and signed chunks; all know Content-MD5
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .forcePathStyle(pathStyle);
        endpoint.ifPresent(url -> direct(builder, url));
        keys.map(StaticCredentialsProvider::create).ifPresent(builder::credentialsProvider);
        region.or(() -> variable("AWS_REGION"))
                .or(() -> variable("AWS_DEFAULT_REGION"))
                .or(() -> otherService().map(_ -> "us-east-1"))
                .map(Region::of)
                .ifPresent(builder::region);
        return builder.build();
    }

    /// The SDK refuses an endpoint with an underscore in its host name, but not a request. So it applies its rules to a
    /// stand-in of the same length, and the real name is put back before the request is signed.
    private static void direct(S3ClientBuilder builder, URI url) {
        if (url.getHost() != null) {
            builder.endpointOverride(url);
            return;
        }
        var host = url.getAuthority().replaceFirst(":\\d*$", "");
        var rules = S3EndpointProvider.defaultProvider();
        builder.endpointOverride(URI.create(url.toString().replaceFirst(Pattern.quote(host), host.replace('_', 'x'))));
        builder.endpointProvider(request -> rules.resolveEndpoint(request).thenApply(found -> {
            var at = found.endpointUrl();
            var bucket = at.host().substring(0, at.host().length() - host.length());
            var real = EndpointUrl.fromComponents(at.scheme(), bucket + host, at.port(), at.encodedPath());
            return found.toBuilder().endpointUrl(real).build();
        }));
    }
}
