// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rqlite.api.storage.Storage;

/// What a storage behind a network must do besides.
abstract class RemoteStorageContract extends StorageContract {
    /// The port of the service.
    abstract int port();

    /// As [#in], through another endpoint.
    abstract Storage in(String folder, String endpoint) throws IOException;

    @Test
    void aDownloadGoesOnAfterEachBrokenConnection() throws IOException {
        try (var dam = new Dam(port());
                var direct = in("broken");
                var storage = in("broken", dam.endpoint())) {
            var copy = copy(3 << 20);
            direct.put(NAME, copy);
            dam.cutEvery(250_000);

            assertHolds(storage, copy);
        }
    }

    @Test
    void aDownloadDoesNotGoOnWithAnotherVersion() throws IOException {
        try (var dam = new Dam(port());
                var direct = in("replaced");
                var storage = in("replaced", dam.endpoint())) {
            direct.put(NAME, copy(1 << 20));
            dam.cutEvery(250_000);

            try (var bytes = storage.get(NAME).orElseThrow().bytes()) {
                direct.put(NAME, copy(2 << 20));

                assertThatThrownBy(bytes::readAllBytes).hasMessageContaining("was replaced while it was being read");
            }
        }
    }
}
