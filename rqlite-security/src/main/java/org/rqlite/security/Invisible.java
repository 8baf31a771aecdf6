// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.regex.Pattern;

/// Finds characters in a name or a password that were probably pasted by mistake.
public final class Invisible {
    private static final Pattern CHARACTER = Pattern.compile("^ | \\z|[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");

    private Invisible() {}

    /// Whether a text has a blank at either end, or any other character that does not show.
    public static boolean isIn(String text) {
        return CHARACTER.matcher(text).find();
    }
}
