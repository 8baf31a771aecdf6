// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

/// Settings that can never work, or a restore without which a node must not serve.
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BackupException(String message) {
        super(message);
    }
}
