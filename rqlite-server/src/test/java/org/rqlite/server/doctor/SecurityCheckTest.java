// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.testkit.Authority;

class SecurityCheckTest {
    @TempDir
    Path folder;

    private Authority ca;

    @BeforeEach
    void makeAuthority() {
        ca = Authority.make(folder, "ca");
    }

    @Test
    void aGoodCertificateIsShown() throws IOException {
        assertThat(look("node", ca.issue("node", Authority.LOCAL)))
                .singleElement()
                .asString()
                .startsWith("OK")
                .contains("CN=node for [localhost, 127.0.0.1] by CN=ca, until");
    }

    @Test
    void datesAreChecked() throws IOException {
        has(look("http", ca.issueForDays(-9, -1)), "ERROR.*expired at.*renew it");
        has(look("http", ca.issueForDays(1, 99)), "ERROR.*is not valid before.*check the clocks");
        has(look("http", ca.issueForDays(-9, 3)), "WARNING.*expires at.*");
    }

    @Test
    void namesAndUsesAreChecked() throws IOException {
        var elsewhere = ca.issue("node", "subjectAltName=DNS:elsewhere");

        has(look("http", elsewhere), "WARNING.*would be refused at localhost:4001.*elsewhere.*");
        has(look("node", elsewhere), "ERROR.*would be refused at localhost:4002.*elsewhere.*");
        has(
                look("node", ca.issue("node", Authority.LOCAL + "\nextendedKeyUsage=serverAuth")),
                "ERROR.*TLS client authentication");
    }

    @Test
    void chainAndKeyAreChecked() throws IOException {
        var leaf = ca.intermediate("middle").issue("node", Authority.LOCAL);
        has(look("node", leaf), "ERROR.*by CN=middle has no valid chain.*");
        has(look("http", new Authority.Issued(leaf.certificate(), ca.own().key())), "ERROR.*ca.key is not the key.*");

        Files.write(leaf.certificate(), Files.readAllBytes(ca.own().certificate()), StandardOpenOption.APPEND);
        Files.setPosixFilePermissions(leaf.key(), PosixFilePermissions.fromString("rw-r--r--"));
        has(look("http", leaf), "WARNING.*certificate 2 is not the issuer.*");
        has(look("http", leaf), "WARNING everybody may read the key.*");
    }

    private static void has(List<String> findings, String pattern) {
        assertThat(findings).as(pattern).anyMatch(finding -> finding.matches(pattern));
    }

    private List<String> look(String port, Authority.Issued own) throws IOException {
        var flags = "-%s-cert %s -%1$s-key %s -%1$s-ca-cert %s -%1$s-verify-client data"
                .formatted(port, own.certificate(), own.key(), ca.own().certificate());
        var line = ((ParseOutcome.Parsed) FlagParser.parse(List.of(flags.split(" ")))).line();
        return SecurityCheck.of(line).look().stream()
                .map(finding -> finding.severity() + " " + finding.text())
                .toList();
    }
}
