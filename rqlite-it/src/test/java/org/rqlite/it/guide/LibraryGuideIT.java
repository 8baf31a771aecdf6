// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.Distribution;
import org.rqlite.it.fault.Command;

/// The command of `docs/library.md` that needs an unpacked archive; `examples/run` types the others.
@Tag("full")
class LibraryGuideIT {
    @Test
    void aNodeCanBeMadeThatKnowsOneMode(@TempDir Path home) throws Exception {
        var block = Guide.blocks("library.md").getLast().text();
        assertThat(block).contains("--output one-mode");
        var unpacked = Distribution.server().copyTo(home.resolve("rqlited"));
        var path = System.getProperty("java.home") + "/bin:" + System.getenv("PATH");

        var ended = Command.ended(
                Duration.ofSeconds(90),
                Map.of("PATH", path),
                List.of("sh", "-ec", "cd " + unpacked.home() + "\n" + block + "\none-mode/bin/java --list-modules"));

        assertThat(ended.status()).as(ended.said()).isZero();
        assertThat(ended.said())
                .startsWith("rqlited ")
                .contains("org.rqlite.disco.dns@")
                .doesNotContain("org.rqlite.disco.etcd@", "io.netty");
    }
}
