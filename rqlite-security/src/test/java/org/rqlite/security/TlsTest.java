// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Ports;

class TlsTest {
    private static final TlsConfig.Verify TRUSTED = new TlsConfig.Verify(true, "");

    @TempDir
    Path folder;

    private Authority ca;

    @BeforeEach
    void makeAuthority() {
        ca = Authority.make(folder, "ca");
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional 2048, RSA PRIVATE KEY",
        "genrsa 2048, PRIVATE KEY",
        "ecparam -genkey -name prime256v1, EC PRIVATE KEY",
        "ecparam -genkey -name secp384r1, EC PRIVATE KEY",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-521, PRIVATE KEY",
        "genpkey -algorithm ed25519, PRIVATE KEY"
    })
    void eachKindOfKeyServesBothSidesInBothVersions(String key, String block) throws Exception {
        var issued = ca.issueForKey(key);
        var tls = tls(issued);

        assertThat(issued.key()).content().contains("BEGIN " + block);
        for (var version : List.of("TLSv1.2", "TLSv1.3"))
            assertThat(shake(tls, tls, version)).isEqualTo("ok");
    }

    @Test
    void aChainAndItsKeyMayShareAFileOfWindows() throws Exception {
        var middle = ca.intermediate("middle");
        var leaf = middle.issue("node", Authority.LOCAL);
        var all = Files.readString(leaf.key())
                + Files.readString(leaf.certificate())
                + Files.readString(middle.own().certificate());
        var file = Files.writeString(folder.resolve("all.pem"), "\uFEFF" + all.replace("\n", "\r\n"));
        var whole = tls(new Authority.Issued(file, file));

        assertThat(shake(whole, whole)).isEqualTo("ok");
        assertThat(shake(whole, tls(leaf))).contains("by CN=middle has no valid chain to");
    }

    @Test
    void eitherSideSaysWhatIsWrongWithTheOther() throws Exception {
        var good = tls(ca.issue("node", Authority.LOCAL));
        var wrong = Map.of(
                "expired at",
                ca.issueForDays(-9, -1),
                "is not valid before",
                ca.issueForDays(1, 9),
                "has no valid chain",
                Authority.make(folder, "other").issue("node", Authority.LOCAL),
                "Extended key usage",
                ca.issue("node", Authority.LOCAL + "\nextendedKeyUsage=codeSigning"));

        for (var entry : wrong.entrySet()) {
            assertThat(shake(good, tls(entry.getValue()))).contains(entry.getKey());
            assertThat(shake(tls(entry.getValue()), good)).contains(entry.getKey());
        }
    }

    @Test
    void namesAreCheckedAsTheFlagsSay() throws Exception {
        var issued = ca.issue("node", "subjectAltName=DNS:all.example");
        var named = new TlsConfig.Verify(true, "all.example");
        var server = tls(issued, new TlsConfig.Verify(true, "node"), named);

        assertThat(shake(server, server)).isEqualTo("ok");
        assertThat(shake(tls(issued), server)).contains("for [all.example]", "matching localhost");
        assertThat(shake(tls(issued, TRUSTED, new TlsConfig.Verify(false, "")), server))
                .isEqualTo("ok");
        assertThat(shake(tls(ca.issue("node2", Authority.LOCAL), TRUSTED, named), server))
                .contains("lacks the common name node");
    }

    @Test
    void aFileThatCannotBeUsedIsNamed() throws IOException {
        var one = ca.issue("node", Authority.LOCAL);
        var text = Files.readString(one.key());
        var keys = Map.of(
                "is not the key of the first",
                ca.own().key(),
                "is not the key of",
                ca.issueForKey("genrsa -traditional 2048").key(),
                "holds no private key",
                one.certificate(),
                "does not exist",
                folder.resolve("none"),
                "ends in the middle of",
                Files.writeString(folder.resolve("cut"), text.substring(0, 99)),
                "holds an encrypted key",
                Files.writeString(folder.resolve("locked"), text.replace("PRIVATE", "ENCRYPTED PRIVATE")));

        keys.forEach((fault, key) -> assertThatThrownBy(() -> tls(new Authority.Issued(one.certificate(), key)))
                .hasMessageStartingWith(key + " " + fault));
        assertThatThrownBy(() -> tls(new Authority.Issued(one.key(), one.key())))
                .hasMessageContaining("holds no certificate");
    }

    @Test
    void whicheverByteOfACertificateIsDamagedItIsReadOrNamed() throws Exception {
        var whole = tls(ca.issueForKey("genpkey -algorithm ed25519"))
                .chain()
                .getFirst()
                .getEncoded();
        var faults = new HashSet<String>();

        for (var at = 0; at < whole.length; at++) {
            var damaged = whole.clone();
            damaged[at] = 1;
            var text = "-----BEGIN CERTIFICATE-----\n" + Base64.getEncoder().encodeToString(damaged)
                    + "\n-----END CERTIFICATE-----";
            try {
                new Pem(folder, Map.of(folder, text)).certificates();
            } catch (SecurityFileException e) {
                faults.add(e.getMessage());
            }
        }

        assertThat(faults).containsExactly(folder + " has a damaged certificate: copy the file again");
    }

    @Test
    void aRenewalBehindALinkCountsOnlyIfItFitsAndIsValid() throws Exception {
        var link = folder.resolve("live");
        Files.createSymbolicLink(link, ca.issue("old", Authority.LOCAL).key().getParent());
        var tls = tls(new Authority.Issued(link.resolve("tls.crt"), link.resolve("tls.key")));
        var misfit = ca.issue("misfit", Authority.LOCAL);
        Files.write(misfit.key(), Files.readAllBytes(ca.own().key()));
        var seen = new ArrayList<String>();

        for (var next : List.of(misfit, ca.issueForDays(1, 9), ca.issue("new", Authority.LOCAL))) {
            Files.delete(link);
            Files.createSymbolicLink(link, next.key().getParent());
            AuthorizerTest.settle(tls.files());
            seen.add(new CertificateText(tls.chain().getFirst()).commonName() + " "
                    + tls.files().isBroken() + " " + shake(tls, tls));
        }

        assertThat(seen).containsExactly("old true ok", "old true ok", "new false ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void noSessionOutlivesItsAuthority(String version) throws Exception {
        var client = tls(ca.issue("client", Authority.LOCAL));
        var server = tls(ca.issue("server", Authority.LOCAL));
        assertThat(shake(client, server, version)).isEqualTo("ok");

        Files.write(
                ca.own().certificate(),
                Files.readAllBytes(Authority.make(folder, "other").own().certificate()));
        AuthorizerTest.settle(server.files());

        assertThat(shake(client, server, version)).contains("CN=client", "has no valid chain");
    }

    private Tls tls(Authority.Issued own) {
        return tls(own, TRUSTED, TRUSTED);
    }

    private Tls tls(Authority.Issued own, TlsConfig.Verify clients, TlsConfig.Verify servers) {
        return Tls.read(
                "node",
                new TlsConfig(
                        Optional.of(new TlsConfig.Pair(own.certificate(), own.key())),
                        Optional.of(ca.own().certificate()),
                        clients,
                        servers));
    }

    private final int port = Ports.free(); // the same each time: sessions are kept by it

    private String shake(Tls client, Tls server) throws Exception {
        return shake(client, server, "TLSv1.3");
    }

    /// `ok`, or what both sides say.
    private String shake(Tls client, Tls server, String version) throws Exception {
        var here = InetAddress.getLoopbackAddress();
        try (var listener = server.context().getServerSocketFactory().createServerSocket(port, 1, here);
                var dialed = (SSLSocket) client.context()
                        .getSocketFactory()
                        .createSocket(new Socket(here, port), client.serverName("localhost"), port, true);
                var accepted = (SSLSocket) listener.accept()) {
            accepted.setSSLParameters(server.accepting());
            dialed.setSSLParameters(client.dialing());
            dialed.setEnabledProtocols(new String[] {version});
            var there = CompletableFuture.supplyAsync(() -> fault(accepted));
            var faults = fault(dialed) + there.get();
            return faults.isEmpty() ? "ok" : faults;
        }
    }

    private static String fault(SSLSocket socket) {
        try {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(1);
            var read = socket.getInputStream().read();
            socket.setSoTimeout(0); // or closing waits so long for the other side
            return read == 1 ? "" : "closed";
        } catch (IOException e) {
            return e.toString();
        }
    }
}
