// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.Prerequisites;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// A real MinIO on loopback, with one bucket.
///
/// @param process the server
/// @param port of its API
/// @param client for a look behind the nodes' backs
public record Minio(Process process, int port, S3Client client) implements AutoCloseable {
    public static final String BUCKET = "my-backups";
    static final String USER = "tester";
    static final String SECRET = "secret-of-the-tests";

    /// Whoever has these asks no metadata service and reads no profile of this machine.
    static final Map<String, String> SEALED = Map.of(
            "AWS_EC2_METADATA_DISABLED",
            "true",
            "AWS_CONFIG_FILE",
            "/dev/null/none",
            "AWS_SHARED_CREDENTIALS_FILE",
            "/dev/null/none",
            "NO_PROXY",
            "127.0.0.1");

    public static Minio start(Path home) throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        var port = Ports.free();
        var log = home.resolve("minio.log");
        var builder = new ProcessBuilder(
                        Prerequisites.program("minio").toString(),
                        "server",
                        "--quiet",
                        "--address",
                        "127.0.0.1:" + port,
                        home.resolve("minio").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "MINIO_ROOT_USER",
                        USER,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        var client = S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, SECRET)))
                .build();
        var minio = new Minio(builder.start(), port, client);
        if (Eventually.within(Duration.ofSeconds(60), minio::makeBucket)) return minio;
        minio.close();
        throw new AssertionError("MinIO did not come up: " + Files.readString(log));
    }

    private boolean makeBucket() {
        try {
            if (client.listBuckets().buckets().isEmpty()) client.createBucket(request -> request.bucket(BUCKET));
            return true;
        } catch (SdkException _) {
            return false;
        }
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /// With which Amazon's tools would reach it.
    public Map<String, String> environment() {
        var all = new TreeMap<>(SEALED);
        all.putAll(Map.of("AWS_ACCESS_KEY_ID", USER, "AWS_SECRET_ACCESS_KEY", SECRET, "AWS_ENDPOINT_URL", endpoint()));
        return all;
    }

    int unfinishedUploads(String key) {
        return client.listMultipartUploads(request -> request.bucket(BUCKET).prefix(key))
                .uploads()
                .size();
    }

    @Override
    public void close() {
        client.close();
        process.destroyForcibly().onExit().join();
    }
}
