// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.failure;

/// The kinds of failure, each with the exit code of a script that meets it.
public enum Failure {
    /// SQLite has rejected a statement.
    STATEMENT(1),
    COMMAND(1),
    /// Results cannot be written, so a script does not go on.
    OUTPUT(1),
    USAGE(2),
    UNREACHABLE(3),
    /// A write may or may not have been applied.
    UNKNOWN(4),
    CANCELLED(130),
    /// The reader of the output has left, as `head` does.
    BROKEN_PIPE(141);

    private final int exitCode;

    Failure(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
