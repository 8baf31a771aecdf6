// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/// The time and the chance that a statement of a transaction has seen. With them it has the same result when the
/// transaction is resumed.
///
/// @param timeMillis since 1970, below 2^44
/// @param seed of `random()` and its like
public record Stamp(long timeMillis, long seed) {
    private static final int TIME_DIGITS = 11;
    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{27}");

    /// Reads what [#text()] has made.
    ///
    /// @param text any
    /// @return empty if it is no stamp
    public static Optional<Stamp> parse(String text) {
        if (!TEXT.matcher(text).matches()) return Optional.empty();
        return Optional.of(new Stamp(
                HexFormat.fromHexDigitsToLong(text, 0, TIME_DIGITS),
                HexFormat.fromHexDigitsToLong(text, TIME_DIGITS, text.length())));
    }

    /// The form in which clients keep it.
    ///
    /// @return 27 hexadecimal digits
    public String text() {
        return HexFormat.of().toHexDigits(timeMillis, TIME_DIGITS)
                + HexFormat.of().toHexDigits(seed);
    }
}
