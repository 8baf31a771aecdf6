// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

/// A node does not start, does not become ready, or has failed. The message names the cause and, where there is one,
/// the cure.
public final class NodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NodeException(String message) {
        super(message);
    }

    NodeException(String message, Throwable cause) {
        super(message, cause);
    }
}
