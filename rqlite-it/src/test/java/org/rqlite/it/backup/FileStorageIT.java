// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rqlite.api.storage.Storage;
import org.rqlite.it.cluster.Json;
import org.rqlite.storage.file.FileStorageProvider;

class FileStorageIT extends StorageContract {
    @Override
    Storage in(String folder) {
        return new FileStorageProvider()
                .open(new Given(Map.of("dir", home.resolve(folder).toString(), "name", NAME)));
    }

    @Test
    void aBackupClearsAwayWhatAKilledNodeLeftAndIsNotedAsRqliteDoes() throws IOException {
        var folder = Files.createDirectory(home.resolve("a \"b\""));
        Files.createFile(folder.resolve(".upload-" + NAME + "-123"));
        Files.createFile(folder.resolve(".upload-other-123"));

        in("a \"b\"").put(NAME, copy(1));

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(NAME, "METADATA.json", ".upload-other-123");
        var noted = Json.parse(Files.readString(folder.resolve("METADATA.json")));
        assertThat(noted.at("id").text()).isEqualTo("7");
        assertThat(noted.at("name").text()).isEqualTo(folder.resolve(NAME).toString());
    }
}
