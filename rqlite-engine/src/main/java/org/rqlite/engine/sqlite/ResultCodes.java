// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Optional;
import org.rqlite.api.Halt;

/// Tells the errors that every node meets alike from those that only this node meets.
final class ResultCodes {
    /// SQLITE_READONLY.
    static final int ERROR = 1;
    static final int READ_ONLY = 8;
    static final int RANGE = 25;
    /// SQLITE_NOMEM.
    static final int NO_MEMORY = 7;
    /// SQLITE_IOERR, also when a quota is used up.
    static final int IO_ERROR = 10;
    /// SQLITE_INTERRUPT.
    static final int INTERRUPT = 9;
    /// SQLITE_FULL, also when AUTOINCREMENT has used up its numbers.
    static final int FULL = 13;

    private static final int CORRUPT = 11;
    private static final int CANNOT_OPEN = 14;
    private static final int NOT_A_DATABASE = 26;
    private static final int READ_FAILED = 266; // SQLITE_IOERR_READ
    // a virtual table, or sqlite_sequence, that a client damaged: alike everywhere
    private static final int CORRUPT_VIRTUAL_TABLE = 267;
    private static final int CORRUPT_SEQUENCE = 523;

    private ResultCodes() {}

    /// Why an error on the writer means that this node is broken.
    ///
    /// @return empty for an error that every node meets at the same statement
    static Optional<Halt.Reason> broken(SqliteException error) {
        return switch (error.primaryCode()) {
            // BUSY: nobody else may hold a lock
            case 3, 5, NO_MEMORY, IO_ERROR, FULL, CANNOT_OPEN, 15, 22 -> Optional.of(Halt.Reason.DISK);
            case READ_ONLY -> error.code() == READ_ONLY ? Optional.empty() : Optional.of(Halt.Reason.DISK);
            case CORRUPT ->
                error.code() == CORRUPT_VIRTUAL_TABLE || error.code() == CORRUPT_SEQUENCE
                        ? Optional.empty()
                        : Optional.of(Halt.Reason.CORRUPT);
            case NOT_A_DATABASE -> Optional.of(Halt.Reason.CORRUPT);
            case 2, 21 -> Optional.of(Halt.Reason.DEFECT);
            default -> Optional.empty();
        };
    }

    /// Whether a damaged file could be the cause of an error.
    static boolean suggestsDamage(SqliteException error) {
        return error.primaryCode() == CORRUPT || error.primaryCode() == NOT_A_DATABASE || error.code() == READ_FAILED;
    }

    /// Whether SQLite has found a table or an index inconsistent in itself or with another.
    static boolean isInconsistency(SqliteException error) {
        return error.primaryCode() == CORRUPT && broken(error).isPresent();
    }

    /// Whether there may have been no room for the temporary files of a statement.
    static boolean lacksRoom(SqliteException error) {
        return error.primaryCode() == FULL || error.primaryCode() == CANNOT_OPEN;
    }

    /// Ends the node if an error on the writer demands it.
    static void haltIfBroken(SqliteException error) {
        broken(error).ifPresent(reason -> {
            var broken = new BrokenDatabaseException(
                    reason, "database cannot be written, code=" + error.code() + " error=" + error.getMessage());
            broken.initCause(error);
            throw broken;
        });
    }
}
