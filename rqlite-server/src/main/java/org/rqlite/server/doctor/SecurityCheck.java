// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.rqlite.security.CertificateText;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.server.flags.Addresses;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;
import org.rqlite.server.security.Security;
import org.rqlite.server.security.SecurityFlagException;

/// This node's own users and certificates.
///
/// @param line the flags
/// @param security what they name; none if there is a fault
/// @param fault why a file cannot be used
record SecurityCheck(CommandLine line, Security security, Optional<String> fault) implements Check {
    private static final Duration RENEWAL_DUE = Duration.ofDays(14);

    static SecurityCheck of(CommandLine line) {
        try {
            return new SecurityCheck(line, Security.read(line, System.getenv()), Optional.empty());
        } catch (SecurityFlagException e) {
            return new SecurityCheck(line, Security.none(), Optional.ofNullable(e.getMessage()));
        }
    }

    @Override
    public String name() {
        return "security";
    }

    @Override
    public List<Finding> look() throws IOException {
        if (fault.isPresent()) return List.of(Finding.error(name(), fault.get(), ""));
        if (security.files().isEmpty()) return List.of();
        var findings = new ArrayList<Finding>();
        var users = security.api().authorizer();
        users.warnings().forEach(warning -> findings.add(Finding.warning(name(), warning, "")));
        if (users.isEnabled() && security.api().tls().isEmpty())
            findings.add(Finding.warning(
                    name(), "clients send their passwords in the clear", "set -http-cert and -http-key"));
        if (users.isEnabled() && findings.isEmpty())
            findings.add(Finding.ok(name(), line.word("auth") + " can be used"));
        for (var tls : security.ports()) findings.addAll(certificates(tls));
        security.gap()
                .ifPresent(gap ->
                        findings.add(Finding.warning(name(), "the node-to-node port " + gap.fault(), gap.cure())));
        return findings;
    }

    private List<Finding> certificates(Tls tls) throws IOException {
        var own = tls.config().own().orElseThrow();
        var findings = new ArrayList<Finding>();
        tls.chain()
                .forEach(link -> dates(own.certificate(), link, Severity.ERROR).ifPresent(findings::add));
        order(own.certificate(), tls.chain()).ifPresent(findings::add);
        if (Doctor.worst(findings) != Severity.ERROR) findings.add(handshake(tls, own));
        tls.config()
                .authorities()
                .ifPresent(file -> tls.authorities()
                        .forEach(authority ->
                                dates(file, authority, Severity.WARNING).ifPresent(findings::add)));
        if (Files.getPosixFilePermissions(own.key()).contains(PosixFilePermission.OTHERS_READ))
            findings.add(Finding.warning(name(), "everybody may read the key " + own.key(), "chmod o-r it"));
        return findings;
    }

    private Optional<Finding> dates(Path file, X509Certificate certificate, Severity ifUntimely) {
        var text = new CertificateText(certificate);
        var now = Instant.now();
        var untimely = text.untimely(now);
        if (untimely.isPresent())
            return Optional.of(new Finding(name(), ifUntimely, "%s: %s %s".formatted(file, text, untimely.get()), ""));
        if (text.expiry().isAfter(now.plus(RENEWAL_DUE))) return Optional.empty();
        return Optional.of(Finding.warning(
                name(),
                "%s: %s expires at %s".formatted(file, text, text.expiry()),
                "renew it; the node needs no restart"));
    }

    private Optional<Finding> order(Path file, List<X509Certificate> chain) {
        return IntStream.range(1, chain.size())
                .filter(at -> !chain.get(at)
                        .getSubjectX500Principal()
                        .equals(chain.get(at - 1).getIssuerX500Principal()))
                .mapToObj(at -> Finding.warning(
                        name(),
                        "%s: certificate %d is not the issuer of the one before".formatted(file, at + 1),
                        "put the node's certificate first, and each issuer after the certificate that it signed"))
                .findFirst();
    }

    /// Other nodes have the flags of this one. Of clients nothing is known: they are taken to trust the chain.
    private Finding handshake(Tls tls, TlsConfig.Pair own) {
        var forNodes = security.peers().tls().equals(Optional.of(tls));
        var address = forNodes ? Addresses.raftAdvertised(line) : Addresses.httpAdvertised(line);
        var trusting = new TlsConfig(
                Optional.of(own),
                Optional.of(own.certificate()),
                new TlsConfig.Verify(false, ""),
                new TlsConfig.Verify(true, ""));
        try {
            Handshake.withItself(
                    forNodes ? tls : Tls.read(tls.port(), trusting),
                    ListenAddress.hostOf(address).orElse(""));
            var text = new CertificateText(tls.chain().getFirst());
            return Finding.ok(
                    name(),
                    "%s: %s, until %s, valid for clients that trust %s"
                            .formatted(
                                    own.certificate(),
                                    text,
                                    text.expiry(),
                                    tls.chain().getLast().getIssuerX500Principal()));
        } catch (SSLException e) {
            var text = "%s would be refused at %s: %s".formatted(own.certificate(), address, e.getMessage());
            if (!forNodes)
                return Finding.warning(
                        name(),
                        text,
                        "use a certificate that names the host of -http-adv-addr, which redirects point to");
            return Finding.error(
                    name(),
                    text,
                    "use a certificate for both server and client authentication that is signed by"
                            + " -node-ca-cert and names this host or the value of -node-verify-server-name");
        }
    }
}
