// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Eventually;

/// What a start must not spend its time on, and what a node does with the time after it.
class StartIT {
    private static final Duration WARM_MAX = Duration.ofSeconds(60);
    private static final Pattern REQUESTS =
            Pattern.compile("rqlite_http_requests_total\\{endpoint=\"request\"} (\\d+)");

    @TempDir
    Path temp;

    /// JDK 25 computes powers of five up to the 65,536th for the first who touches it, a twelfth of the main thread's
    /// work; a library that does so gets it done for all of us.
    @Test
    void aNodeIsReadyWithoutBigDecimal() throws Exception {
        var log = temp.resolve("initialized.txt");

        try (var node = new TestNode(temp.resolve("data")).start("-Xlog:class+init=info:file=" + log)) {
            assertThat(node.client().ready()).isTrue();

            assertThat(Files.readString(log))
                    .as("says which classes were made ready")
                    .contains("'org/rqlite/server/Main'")
                    .doesNotContain("'java/math/BigDecimal'");
        }
    }

    /// So that a follower serves at full speed when it comes to lead, or is asked for the first time.
    @Tag("full")
    @Test
    void aNodeWarmsUpOnceItsStartIsOver() throws Exception {
        try (var node = new TestNode(temp.resolve("data")).start("-Drqlite.warm-up=true")) {
            var index = node.client().body("/status?key=store.fsm_index");

            Eventually.await(
                    WARM_MAX,
                    node::log,
                    () -> REQUESTS.matcher(node.client().body("/metrics"))
                            .results()
                            .anyMatch(found -> Integer.parseInt(found.group(1)) > 100));

            assertThat(node.client().body("/status?key=store.fsm_index"))
                    .as("nothing was written")
                    .isEqualTo(index);
        }
    }
}
