// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

/// Settings that can never work, a restore without which a node must not serve, or a command on backups that failed.
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// @param message names the cause and the cure
    public BackupException(String message) {
        super(message);
    }
}
