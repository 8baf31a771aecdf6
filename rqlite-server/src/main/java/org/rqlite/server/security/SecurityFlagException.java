// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.security;

/// A flag of users or TLS with which a node cannot start; the message names fault and cure.
public final class SecurityFlagException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SecurityFlagException(String message) {
        super(message);
    }
}
