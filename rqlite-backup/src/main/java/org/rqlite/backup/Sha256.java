// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/// Checksums as `sha256sum` has them.
final class Sha256 {
    private static final int LENGTH = 64;

    private Sha256() {}

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    static String text(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    static String line(String sum, String name) {
        return sum + "  " + name + "\n";
    }

    /// The sum that a stream begins with; closes it.
    static Optional<String> read(InputStream line) throws IOException {
        try (line) {
            return Optional.of(new String(line.readNBytes(LENGTH), UTF_8).toLowerCase(Locale.ROOT))
                    .filter(sum -> sum.matches("[0-9a-f]{64}"));
        }
    }
}
