// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.json;

import java.io.IOException;

/// The input is not the JSON that was expected, or exceeds a bound of the reader.
public final class MalformedJsonException extends IOException {
    private static final long serialVersionUID = 1;

    /// @param expected what should have come, such as "a string"
    public MalformedJsonException(String expected) {
        super("the answer is malformed, expected " + expected);
    }
}
