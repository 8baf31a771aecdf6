// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Json;

/// What an rqlite has left in the store, whose keys have no end, before nodes with empty disks come (K3).
@Tag("full")
abstract class LeftKeysContract {
    @TempDir
    Path home;

    /// A store of its own, not known to any node yet.
    abstract RegistryMode start();

    @Test
    void othersNameTheKeyAndTheNodeThatItNamesFoundsAnew() {
        try (var mode = start();
                var named = new TestNode("1", home);
                var other = new TestNode("2", home)) {
            var left = "{\"id\":\"1\",\"api_addr\":\"http://" + named.api() + "\",\"addr\":\"" + named.raft() + "\"}";
            mode.put("leader", left);

            other.launchWith(flags(mode))
                    .awaitLog(
                            "the key test/leader says " + left + "; if that cluster is gone for good, delete the key");
            named.launchWith(flags(mode)).awaitReady();
            other.awaitReady();

            assertThat(mode.get("cluster").orElseThrow()).contains("\"founder\":\"1\"", "\"formed\"");
            showsTheKeysOfRqlite(mode, other);
        }
    }

    /// With their units: durations are whole nanoseconds, times RFC 3339.
    private static void showsTheKeysOfRqlite(RegistryMode mode, TestNode node) {
        var disco = Json.parse(node.client().body("/status?key=disco"));
        assertThat(disco.at("mode").text()).isEqualTo(mode.mode());
        assertThat(disco.at("register_interval").text()).isEqualTo("1000000000");
        assertThat(disco.at("report_interval").text()).isEqualTo("1000000000");
        assertThat(disco.at("last_contact").text()).isEqualTo("0001-01-01T00:00:00Z"); // it has written nothing
    }

    private static String[] flags(RegistryMode mode) {
        return mode.flags("test").toArray(String[]::new);
    }
}
