// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rqlite.api.storage.Storage;
import org.rqlite.it.backup.GcsMock.Mishap;
import org.rqlite.it.cluster.ReadLevel;
import org.rqlite.storage.gcs.GcsStorageProvider;

class GcsStorageIT extends RemoteStorageContract {
    private GcsMock gcs;
    private Path key;

    @BeforeEach
    void start() throws Exception {
        gcs = new GcsMock();
        key = gcs.keyFile(home.resolve("key.json"));
    }

    @AfterEach
    void stop() {
        gcs.close();
    }

    @Override
    int port() {
        return URI.create(gcs.endpoint()).getPort();
    }

    @Override
    Storage in(String folder) {
        return in(folder, gcs.endpoint());
    }

    @Override
    Storage in(String folder, String endpoint) {
        return new GcsStorageProvider()
                .open(new Given(Map.of(
                        "endpoint",
                        endpoint + "/",
                        "bucket",
                        "b",
                        "name",
                        folder + "/" + NAME,
                        "credentials_path",
                        key.toString())));
    }

    @Test
    void anUploadGoesOnWhereTheServiceHasStopped() throws IOException {
        gcs.mishaps.addAll(List.of(Mishap.UNAVAILABLE, Mishap.KEEPS_LESS, Mishap.ANSWER_LOST, Mishap.TOKEN_EXPIRES));
        try (var storage = in("f")) {
            storage.put(NAME, copy(SEVERAL_PARTS));

            assertHolds(storage, copy(SEVERAL_PARTS));
            assertThat(gcs.tokens).as("the first, its end, the second").hasValue(3);
        }
    }

    @Test
    void anUploadThatFailsLeavesTheBackupBefore() throws IOException {
        try (var storage = in("f")) {
            storage.put(NAME, copy(10));

            gcs.mishaps.add(Mishap.BYTE_CHANGED);
            assertThatThrownBy(() -> storage.put(NAME, copy(20))).hasMessageContaining("CRC32C");
            gcs.mishaps.addAll(Collections.nCopies(4, Mishap.UNAVAILABLE));
            assertThatThrownBy(() -> storage.put(NAME, copy(20))).hasMessage("status 503, Backend Error");

            assertHolds(storage, copy(10));
        }
    }

    @Test
    void aWrongKeyIsNamedButNotShown() throws IOException {
        Files.writeString(key, Files.readString(key).replace("a@b.test", "other@b.test"));
        try (var storage = in("f")) {
            assertThatThrownBy(() -> storage.find(NAME))
                    .hasMessage(
                            "no access token, status 400, Invalid JWT: check the key file and this machine's clock");
        }

        Files.writeString(key, "{\"private_key\": hunter2}");
        assertThatThrownBy(() -> in("f"))
                .hasMessageContaining("give the path of a service account's key")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aNodeThatHasLostItsDiskComesBackWithItsLastUpload() throws IOException {
        var file = Rqlited.settings(
                home,
                "'type': 'gcs', 'interval': '1h', 'vacuum': true, 'no_compress': true, 'continue_on_failure': true, 'sub': {'endpoint': '%s', 'bucket': 'b', 'name': 'db', 'credentials_path': '%s'}"
                        .formatted(gcs.endpoint(), key));
        try (var cluster = Rqlited.launch(1, "-auto-backup", file, "-auto-restore", file)) {
            cluster.awaitReady();
            var node = cluster.node(1);
            node.execute("CREATE TABLE t AS SELECT 42");
            assertThat(node.terminate()).isZero();
            node.wipe();

            cluster.restart(node);

            assertThat(node.query("SELECT * FROM t", ReadLevel.LINEARIZABLE)).containsExactly(List.of("42"));
            assertThat(node.logWithCommandLines())
                    .contains("auto-restore file gs://b/db downloaded")
                    .doesNotContain("token-");
        }
    }
}
