// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Who somebody claims to be.
///
/// @param username empty for nobody
/// @param password never shown
public record Credentials(String username, String password) implements Caller {
    /// Of somebody who gives none.
    public static final Credentials ANONYMOUS = new Credentials("", "");

    /// Of a name, and of a password, in UTF-8.
    static final int BYTES_MAX = 1024;

    private static final String BASIC = "Basic ";
    private static final int HEADER_MAX = 3 * BYTES_MAX; // both in Base64; it must fit into a call to another node

    /// Reads the value of `Authorization` (RFC 7617).
    ///
    /// @return [#ANONYMOUS] if it is of another kind, or malformed
    public static Credentials of(String header) {
        if (header.length() > HEADER_MAX || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) return ANONYMOUS;
        try {
            var bytes =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            var pair = new String(bytes, StandardCharsets.UTF_8);
            var colon = pair.indexOf(':');
            return colon < 1 ? ANONYMOUS : new Credentials(pair.substring(0, colon), pair.substring(colon + 1));
        } catch (IllegalArgumentException _) { // no Base64
            return ANONYMOUS;
        }
    }

    /// Whether no user is named.
    public boolean isAnonymous() {
        return username.isEmpty();
    }

    /// The value of `Authorization`; empty for nobody.
    @Override
    public String header() {
        if (isAnonymous()) return "";
        return BASIC + Base64.getEncoder().encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return username + ":***";
    }
}
