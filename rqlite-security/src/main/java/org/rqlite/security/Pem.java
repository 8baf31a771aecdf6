// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The certificates and the private key in one file (RFC 7468). What stands between them is ignored.
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)(-----END \\1-----|\\z)", Pattern.DOTALL);
    private static final String PKCS8 = "PRIVATE KEY";
    private static final Set<String> CURVES = Set.of("secp256r1", "secp384r1", "secp521r1");
    private static final String CURVE_CURE = ": issue the certificate for a new key on P-256, P-384 or P-521";
    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int SEQUENCE = 0x30;

    private final Path file;
    private final List<MatchResult> blocks;

    Pem(Path file, Map<Path, String> texts) {
        this.file = file;
        this.blocks = BLOCK.matcher(texts.getOrDefault(file, "")).results().toList();
    }

    /// At least one, in their order.
    List<X509Certificate> certificates() {
        var certificates = blocks.stream()
                .filter(block -> block.group(1).equals("CERTIFICATE"))
                .map(this::bytes)
                .map(this::certificate)
                .toList();
        if (certificates.isEmpty())
            throw new SecurityFileException(file, "holds no certificate: give a PEM file with BEGIN CERTIFICATE");
        return certificates;
    }

    private X509Certificate certificate(byte[] encoded) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException | RuntimeException e) { // the JDK's parser trusts some lengths
            throw new SecurityFileException(file, unreadable(String.valueOf(e.getMessage())));
        }
    }

    /// The JDK refuses some certificates that other programs read. Only its message tells them from damaged ones.
    private static String unreadable(String why) {
        if (why.contains("Empty issuer DN"))
            return "has a certificate whose issuer has no name, which Java does not accept: give the self-signed"
                    + " certificate or the CA a subject (commonName in cert-manager, -subj /CN=NAME in openssl)";
        if (why.contains("subject field is empty") || why.contains("Empty subject DN"))
            return "has a certificate without a subject, which Java accepts only with a critical subjectAltName:"
                    + " issue it with a subject, or mark that extension as critical";
        if (why.contains("Unknown named curve") || why.contains("Only named ECParameters"))
            return "has a certificate with a key on a curve that is unknown, or is given by its parameters instead of"
                    + " its name" + CURVE_CURE;
        return "has a damaged certificate: copy the file again";
    }

    /// What is wrong with a key on a curve with which the JDK cannot sign or verify; empty for any other key.
    static Optional<String> unsupportedCurve(PublicKey key) {
        if (!(key instanceof ECPublicKey elliptic)) return Optional.empty();
        var name = elliptic.getParams().toString().replaceFirst(" .*", ""); // other names of it follow
        if (CURVES.contains(name)) return Optional.empty();
        return Optional.of("has a key on the curve " + name + ", which Java does not support" + CURVE_CURE);
    }

    /// The key, as PKCS #8, PKCS #1 or SEC 1.
    ///
    /// @return empty if it does not belong to the public key
    Optional<PrivateKey> keyOf(PublicKey owner) {
        var block = blocks.stream()
                .filter(found -> found.group(1).endsWith(PKCS8))
                .findFirst()
                .orElseThrow(() -> new SecurityFileException(
                        file, "holds no private key: give a PEM file with BEGIN PRIVATE KEY"));
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type:")) {
            throw new SecurityFileException(file, "holds an encrypted key: decrypt it with openssl pkey");
        }
        var encoded = block.group(1).equals(PKCS8) ? bytes(block) : pkcs8(bytes(block), owner);
        try {
            var key = KeyFactory.getInstance(owner.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            return signsFor(key, owner) ? Optional.of(key) : Optional.empty();
        } catch (NoSuchAlgorithmException _) {
            throw new SecurityFileException(
                    file, "is for " + owner.getAlgorithm() + ": use a key of RSA, EC or Ed25519");
        } catch (GeneralSecurityException | RuntimeException _) { // damaged, or of another kind than the public key
            return Optional.empty();
        }
    }

    private static boolean signsFor(PrivateKey key, PublicKey owner) throws GeneralSecurityException {
        var signature = Signature.getInstance(
                switch (owner.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    case "EdDSA" -> "EdDSA";
                    default -> throw new NoSuchAlgorithmException();
                });
        signature.initSign(key);
        signature.update(owner.getEncoded());
        var signed = signature.sign();
        signature.initVerify(owner);
        signature.update(owner.getEncoded());
        return signature.verify(signed);
    }

    private byte[] bytes(MatchResult block) {
        if (block.group(3).isEmpty())
            throw new SecurityFileException(
                    file, "ends in the middle of a " + block.group(1) + ": copy the file again");
        try {
            return Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException _) {
            throw new SecurityFileException(file, "has a damaged " + block.group(1) + ": copy the file again");
        }
    }

    /// The JDK reads PKCS #8 alone. That is the older form behind the name of its algorithm, with which the public key
    /// begins, too (RFC 5208, 5; RFC 5280, 4.1).
    private static byte[] pkcs8(byte[] key, PublicKey owner) {
        var encoded = owner.getEncoded();
        var begin = 2 + (encoded[1] < 0 ? encoded[1] & 0x7f : 0);
        var algorithm = Arrays.copyOfRange(encoded, begin, begin + 2 + (encoded[begin + 1] & 0x7f));
        return der(SEQUENCE, der(INTEGER, new byte[1]), algorithm, der(OCTETS, key));
    }

    private static byte[] der(int tag, byte[]... parts) {
        var size = Stream.of(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (size > 0x7f) out.write(size > 0xff ? 0x82 : 0x81);
        if (size > 0xff) out.write(size >> 8);
        out.write(size);
        for (var part : parts) out.writeBytes(part);
        return out.toByteArray();
    }
}
