// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.nio.file.Path;

/// A file of users, certificates or keys that cannot be used. The message names file, fault and cure, and no secret.
public final class SecurityFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// @param fault a clause that follows the name of the file
    public SecurityFileException(Path file, String fault) {
        super(file + " " + fault);
    }
}
