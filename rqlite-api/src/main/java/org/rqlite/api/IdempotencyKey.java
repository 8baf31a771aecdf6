// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.UUID;

/// Names a write, so that it is carried out once however often it is sent (Ongaro, *Consensus: Bridging Theory and
/// Practice*, section 6.3). A client picks a random name, counts the number up, and has one write under way.
///
/// @param user whose names these are; empty for an anonymous client and for the node itself
/// @param name of the client
/// @param number of the write; positive
/// @param since an index of the log that the client was told before it first sent this write, or 0
public record IdempotencyKey(String user, String name, long number, long since) {
    private static final int NAME_LENGTH_MAX = 64;
    private static final String OF_NODE = "~"; // no client's name begins so

    /// Checks the bounds.
    public IdempotencyKey {
        if (name.isEmpty() || name.length() > NAME_LENGTH_MAX || number < 1 || since < 0) throw malformed();
    }

    /// Reads a key as a client writes it: `NAME.NUMBER.SINCE`, with or without double quotes around it.
    ///
    /// @param user who sent it
    /// @param text any text
    /// @return the key
    /// @throws IllegalArgumentException if it is none; the message is for the client
    public static IdempotencyKey parse(String user, String text) {
        var quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        var parts = (quoted ? text.substring(1, text.length() - 1) : text).split("\\.", 4);
        if (parts.length != 3 || !parts[0].chars().allMatch(IdempotencyKey::isOfName)) throw malformed();
        try {
            return new IdempotencyKey(user, parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2]));
        } catch (NumberFormatException _) {
            throw malformed();
        }
    }

    private static boolean isOfName(int letter) {
        return letter == '-' || letter == '_' || (letter < 128 && Character.isLetterOrDigit(letter));
    }

    private static IllegalArgumentException malformed() {
        return new IllegalArgumentException("an Idempotency-Key must be NAME.NUMBER.SINCE: a random name of 1 to "
                + NAME_LENGTH_MAX + " letters, digits, hyphens and underscores, a number that counts up from 1, and"
                + " the last index that a node has reported, or 0");
    }

    /// The first key of a new name, for writes that a node repeats by itself.
    ///
    /// @return with an index of 0
    public static IdempotencyKey ofNode() {
        return new IdempotencyKey("", OF_NODE + UUID.randomUUID(), 1, 0);
    }

    /// Whether a node has made it. The client of such a write does not know that it may have been repeated.
    ///
    /// @return false for a key that [#parse] has read
    public boolean isOfNode() {
        return name.startsWith(OF_NODE);
    }

    /// The key of the next write.
    ///
    /// @param index the last one that was told
    /// @return with the same name
    public IdempotencyKey next(long index) {
        return new IdempotencyKey(user, name, number + 1, index);
    }
}
