// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.Authority;

class TrustStoreTest {
    @TempDir
    Path home;

    @Test
    void theFileAndTheDirectoriesAddUpAndABundleReplacesThem() throws IOException {
        var file = Files.writeString(
                home.resolve("bundle"),
                "für alle\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
                        + Files.readString(certificate("a")));
        var environment = Map.of(
                "SSL_CERT_FILE", file.toString(),
                "SSL_CERT_DIR", home.resolve("missing") + ":" + certificate("b").getParent(),
                "BUNDLE", certificate("c").toString());

        assertThat(names(TrustStore.ofMachine(environment, ""))).containsExactlyInAnyOrder("CN=a", "CN=b");
        assertThat(names(TrustStore.ofMachine(environment, "BUNDLE"))).containsExactly("CN=c");
    }

    @Test
    void aBundleThatCannotBeReadTrustsNobodyAndSaysSo() throws IOException {
        var chain = TrustStore.ofFile(certificate("a")).getAcceptedIssuers();
        var environment = Map.of("BUNDLE", home + "/missing", "SSL_CERT_DIR", home + "/a");

        assertThatThrownBy(() -> TrustStore.ofMachine(environment, "BUNDLE").checkServerTrusted(chain, "UNKNOWN"))
                .hasMessageContainingAll(
                        "the issuer CN=a is not trusted", "BUNDLE=" + home + "/missing (not readable)");
    }

    private Path certificate(String name) throws IOException {
        return Authority.make(Files.createDirectory(home.resolve(name)), name)
                .own()
                .certificate();
    }

    private static List<String> names(TrustStore store) {
        return Stream.of(store.getAcceptedIssuers())
                .map(found -> found.getSubjectX500Principal().getName())
                .toList();
    }
}
