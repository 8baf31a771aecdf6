// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/// A certificate in words.
///
/// @param certificate which
public record CertificateText(X509Certificate certificate) {
    private static final Set<Integer> HOST_NAMES = Set.of(2, 7); // of DNS and of IP (RFC 5280, 4.2.1.6)

    /// Why it is not valid at a time; empty if it is.
    public Optional<String> untimely(Instant now) {
        var begin = certificate.getNotBefore().toInstant();
        if (now.isBefore(begin)) return Optional.of("is not valid before " + begin + ": check the clocks");
        return now.isAfter(expiry()) ? Optional.of("expired at " + expiry() + ": renew it") : Optional.empty();
    }

    /// The end of its validity.
    public Instant expiry() {
        return certificate.getNotAfter().toInstant();
    }

    /// The last one of its subject, as Go takes it; empty if it has none.
    String commonName() {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().reversed().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException _) { // then it has none that could be asked for
            return "";
        }
    }

    private List<String> hosts() {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst() instanceof Integer kind && HOST_NAMES.contains(kind))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException _) { // then no client finds one
            return List.of();
        }
    }

    /// Subject, hosts and issuer.
    @Override
    public String toString() {
        var subject = certificate.getSubjectX500Principal().toString();
        return "%s for %s by %s"
                .formatted(subject.isEmpty() ? "(no subject)" : subject, hosts(), certificate.getIssuerX500Principal());
    }
}
