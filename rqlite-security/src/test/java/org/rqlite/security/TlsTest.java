// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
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
    private static final String EC = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 ";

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

    @ParameterizedTest
    @CsvSource({
        "shop_db, DNS:shop_db, true",
        "Shop_DB.net., 'DNS:other,DNS:shop_db.NET', true",
        "shop_db:4002, DNS:shop_db, true",
        "shop_db.a.net, DNS:*.a.net, true",
        "shop_db, DNS:shop-db, false",
        "shop_db, DNS:shop_db2, false",
        "shop_db, DNS:*, false",
        "shop_db, email:shop_db, false",
        "shop_db.b.a.net, DNS:*.a.net, false",
        "shop_db.a.net, DNS:a.net, false"
    })
    void aNameWithAnUnderscoreIsCheckedLikeAnyOther(String name, String hosts, boolean fits) throws Exception {
        var tls = tls(ca.issue("shop_db", "subjectAltName=" + hosts), TRUSTED, new TlsConfig.Verify(true, name));

        assertThat(shake(tls, tls)).contains(fits ? "ok" : "No subject alternative DNS name matching");
    }

    @Test
    void aNameWithAnUnderscoreNeedsAValidChain() throws Exception {
        var hosts = "subjectAltName=DNS:shop_db";
        var client = tls(ca.issue("node", hosts), TRUSTED, new TlsConfig.Verify(true, "shop_db"));

        assertThat(shake(client, tls(Authority.make(folder, "other").issue("node", hosts))))
                .contains("has no valid chain");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keyUsage=critical,keyEncipherment", "nsCertType=server", "nsCertType=client"})
    void usesThatGoIgnoresAreIgnoredAndNothingElse(String use) throws Exception {
        var extensions = Authority.LOCAL + "\n" + use;
        var tls = tls(ca.issue("node", extensions));
        var foreign = tls(Authority.make(folder, "other").issue("node", extensions));
        var signing = tls(ca.issue("node", extensions + "\nextendedKeyUsage=codeSigning"));

        for (var version : List.of("TLSv1.2", "TLSv1.3"))
            assertThat(shake(tls, tls, version)).isEqualTo("ok");
        assertThat(List.of(shake(tls, foreign), shake(foreign, tls)))
                .allMatch(said -> said.contains("has no valid chain"));
        assertThat(List.of(shake(tls, signing), shake(signing, tls)))
                .allMatch(said -> said.contains("Extended key usage"));
        assertThat(shake(tls, tls(ca.issue("node", "subjectAltName=DNS:else\n" + use))))
                .contains("matching localhost");
    }

    @Test
    void aCertificateThatIsItsOwnAuthorityMayHaveSuchUses() throws Exception {
        var own = ca.request("own", EC + "-subj /CN=own -addext keyUsage=keyEncipherment -addext " + Authority.LOCAL);
        ca = new Authority(folder, own);

        assertThat(shake(tls(own), tls(own))).isEqualTo("ok");
    }

    @Test
    void aCertificateWithoutASubjectWorksOrIsToldWhatItLacks() throws Exception {
        var nameless = EC + "-subj / -addext subjectAltName=";
        var signed = " -CA ca.crt -CAkey ca.key";
        var good = tls(ca.request("good", nameless + "critical,DNS:localhost" + signed));

        assertThat(shake(good, good)).isEqualTo("ok");
        assertThat(new CertificateText(good.chain().getFirst())).hasToString("(no subject) for [localhost] by CN=ca");
        assertThatThrownBy(() -> tls(ca.request("self", nameless + "critical,DNS:localhost")))
                .hasMessageContainingAll("whose issuer has no name", "commonName");
        assertThatThrownBy(() -> tls(ca.request("lax", nameless + "DNS:localhost" + signed)))
                .hasMessageContainingAll("without a subject", "critical");
    }

    @ParameterizedTest
    @CsvSource({
        "-name secp256k1, on the curve secp256k1",
        "-name secp224r1, on the curve secp224r1",
        "-name brainpoolP256r1, on the curve brainpoolP256r1",
        "-name brainpoolP256t1, on a curve that is unknown",
        "-name prime256v1 -param_enc explicit, given by its parameters"
    })
    void anUnsupportedCurveIsNamed(String curve, String fault) {
        assertThatThrownBy(() -> tls(ca.issueForKey("ecparam -genkey " + curve)))
                .hasMessageContainingAll(fault, "P-256");
    }

    @Test
    void anAuthorityOnAnUnsupportedCurveIsNamed() throws Exception {
        ca = new Authority(folder, ca.request("odd", EC.replace("P-256", "secp256k1") + "-subj /CN=odd"));
        var tls = tls(ca.issue("node", Authority.LOCAL));

        assertThat(shake(tls, tls)).contains("CN=odd has a key on the curve secp256k1");
    }

    @Test
    void textAroundTheBlocksMayBeInAnyEncoding() throws Exception {
        var issued = ca.issue("node", Authority.LOCAL);
        for (var file : List.of(issued.certificate(), issued.key(), ca.own().certificate()))
            Files.writeString(file, "friendlyName: Müller\n" + Files.readString(file), StandardCharsets.ISO_8859_1);

        assertThat(shake(tls(issued), tls(issued))).isEqualTo("ok");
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
