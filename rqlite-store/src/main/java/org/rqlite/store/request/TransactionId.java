// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;

/// The id of a transaction: `r` if it only reads and otherwise `w`, a checksum of the id of its home node, and 128
/// random bits.
///
/// @param text as a client gave it; any text
public record TransactionId(String text) {
    /// A new one.
    ///
    /// @param random must not be predictable
    public static TransactionId of(String home, boolean readsOnly, RandomGenerator random) {
        var hex = HexFormat.of();
        return new TransactionId((readsOnly ? "r" : "w")
                + checksum(home)
                + hex.toHexDigits(random.nextLong())
                + hex.toHexDigits(random.nextLong()));
    }

    private static String checksum(String node) {
        var sum = new CRC32();
        sum.update(node.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /// Whether its commit is the leader's business.
    public boolean mayWrite() {
        return text.startsWith("w");
    }

    boolean isAt(String node) {
        return text.startsWith(checksum(node), 1);
    }
}
