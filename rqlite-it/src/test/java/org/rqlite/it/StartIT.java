// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a start must not spend its time on.
class StartIT {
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

    @Test
    void theCacheHoldsWhatNodesWithOtherFlagsLoadA17() throws Exception {
        var log = temp.resolve("loaded.txt");

        try (var _ = new TestNode(temp.resolve("data")).start("-Xlog:class+load=info:file=" + log)) {
            var loaded = Files.readString(log);

            assertThat(List.of(
                            "io.vertx.ext.consul.SessionOptions",
                            "io.etcd.jetcd.impl.KVImpl",
                            "org.xbill.DNS.Message",
                            "org.rqlite.http.guard.TlsHandshake",
                            "sun.security.ssl.SSLEngineImpl",
                            "org.rqlite.security.CredentialsFile"))
                    .allMatch(name -> loaded.contains(name + " source: shared objects file"));
        }
    }
}
