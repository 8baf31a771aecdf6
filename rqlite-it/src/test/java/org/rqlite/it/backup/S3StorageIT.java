// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.storage.Storage;
import org.rqlite.it.LoadFile;
import org.rqlite.it.fault.Command;
import org.rqlite.storage.s3.S3StorageProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/// Against a real MinIO. The sources of credentials are tried with the image: only there the SDK is a module.
class S3StorageIT extends RemoteStorageContract {
    private static Minio minio;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        minio = Minio.start(folder);
        minio.client()
                .putObject(
                        request -> request.bucket(Minio.BUCKET).key("db"),
                        LoadFile.make(folder.resolve("db"), "t", 1).file());
    }

    @AfterAll
    static void stop() {
        if (minio != null) minio.close();
    }

    @Override
    Storage in(String folder) {
        return new S3StorageProvider().open(settings(folder));
    }

    @Override
    Storage in(String folder, String endpoint) {
        return new S3StorageProvider().open(settings(folder).with("endpoint", endpoint));
    }

    @Override
    int port() {
        return minio.port();
    }

    @Test
    void aBackupThatAnotherProgramWroteOverOursIsNotHeldToOurChecksum() throws IOException {
        try (var storage = in("over")) {
            storage.put(NAME, copy(10));
            storage.putText(NAME + Storage.SUM_SUFFIX, copy(10).sha256());
        }
        minio.client()
                .putObject(
                        request -> request.bucket(Minio.BUCKET).key("over/" + NAME),
                        LoadFile.make(home.resolve("other"), "theirs", 1).file());

        var ended =
                Rqlited.verify("-config", Rqlited.settings(home, Rqlited.inBucket(minio.endpoint(), "over/" + NAME)));

        assertThat(ended.said()).contains("ignoring the stored checksum", "100  theirs");
        assertThat(ended.status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/slash/main", "//slashes", ""})
    void aPathThatBeginsWithASlashIsListed(String folder) throws IOException {
        try (var storage = in(folder)) {
            storage.put(NAME, copy(10));
            var names = new ArrayList<String>();

            storage.list(names::add);

            assertThat(names).containsOnlyOnce(NAME);
            assertHolds(storage, copy(10));
        }
    }

    private static Given settings(String folder) {
        return new Given(Map.of(
                "endpoint",
                minio.endpoint(),
                "bucket",
                Minio.BUCKET,
                "path",
                folder + "/" + NAME,
                "access_key_id",
                Minio.USER,
                "secret_access_key",
                Minio.SECRET));
    }

    @ParameterizedTest
    @CsvSource({
        "secret_access_key, hunter2, check the credentials",
        "secret_access_key, '', give both keys",
        "bucket, missing, create the bucket",
        "path, folder/, must end with a name",
        "endpoint, http://me:hunter2@127.0.0.1, without user"
    })
    void aMistakeIsNamedWithItsCureAndNoSecret(String key, String value, String cure) {
        assertThatThrownBy(() -> {
                    try (var storage =
                            new S3StorageProvider().open(settings("f").with(key, value))) {
                        storage.put(NAME, copy(1));
                    }
                })
                .hasMessageContaining(cure)
                .hasMessageNotContainingAny("hunter2", Minio.SECRET);
    }

    @Test
    void credentialsComeFromAProfile() throws IOException {
        var file = Files.writeString(
                home.resolve("credentials"),
                "[mine]\naws_access_key_id=" + Minio.USER + "\naws_secret_access_key=" + Minio.SECRET);

        assertThat(verify(Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString(), "AWS_PROFILE", "mine"))
                        .said())
                .contains("100  t");
    }

    @Test
    void credentialsComeFromAWebIdentity() throws IOException {
        var session = session();
        var tokens = Http.serve(exchange -> {
            var form = Http.fields(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            Http.answer(exchange, "of-the-pod".equals(form.get("WebIdentityToken")) ? 200 : 403, """
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                    <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
                    <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
                    </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                    """.formatted(
                    session.accessKeyId(), session.secretAccessKey(), session.sessionToken(), session.expiration()));
        });
        try {
            var ended = verify(Map.of(
                    "AWS_REGION",
                    "us-east-1",
                    "AWS_ENDPOINT_URL_STS",
                    "http://127.0.0.1:" + tokens.getAddress().getPort(),
                    "AWS_ROLE_ARN",
                    "arn:aws:iam::123456789012:role/backups",
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                    Files.writeString(home.resolve("token"), "of-the-pod").toString()));

            assertThat(ended.said()).contains("100  t");
        } finally {
            tokens.stop(0);
        }
    }

    @Test
    void credentialsComeFromTheRoleOfAnInstance() throws IOException {
        var session = session();
        var role = Rqlited.json("{'AccessKeyId': '%s', 'SecretAccessKey': '%s', 'Token': '%s', 'Expiration': '%s'}"
                .formatted(
                        session.accessKeyId(),
                        session.secretAccessKey(),
                        session.sessionToken(),
                        session.expiration()));
        var metadata = Http.serve(exchange ->
                Http.answer(exchange, 200, exchange.getRequestURI().getPath().endsWith("/backups") ? role : "backups"));
        try {
            var ended = verify(Map.of(
                    "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                    "http://127.0.0.1:" + metadata.getAddress().getPort(),
                    "AWS_EC2_METADATA_DISABLED",
                    "false"));

            assertThat(ended.said()).contains("100  t");
        } finally {
            metadata.stop(0);
        }
    }

    @Test
    void withoutCredentialsTheirPlacesAreNamed() {
        var ended = verify(Map.of());

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.said()).contains("no credentials: give sub.access_key_id", "AWS_ACCESS_KEY_ID");
    }

    /// Temporary credentials that MinIO takes.
    private static Credentials session() {
        try (var sts = StsClient.builder()
                .endpointOverride(URI.create(minio.endpoint()))
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(Minio.USER, Minio.SECRET)))
                .build()) {
            return sts.assumeRole(request -> request.durationSeconds(3600)).credentials();
        }
    }

    private static Command.Ended verify(Map<String, String> environment) {
        var all = new TreeMap<>(environment);
        all.put("AWS_ENDPOINT_URL", minio.endpoint());
        return Rqlited.verify(all, "s3://" + Minio.BUCKET + "/db");
    }
}
