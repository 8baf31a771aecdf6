// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Optional;
import java.util.Set;
import org.rqlite.api.Halt;

/// Tells the errors that every node meets alike from those that only this node meets.
public final class ResultCodes {
    /// SQLITE_ERROR.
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

    static final int TOO_BIG = 18;

    private static final int CONSTRAINT = 19;
    // CONSTRAINT_FOREIGNKEY, CONSTRAINT_PINNED and CONSTRAINT_DATATYPE
    private static final Set<Integer> WITHOUT_RESOLUTION = Set.of(787, 2835, 3091);
    private static final int CORRUPT = 11;
    private static final int CANNOT_OPEN = 14;
    private static final int NOT_A_DATABASE = 26;
    private static final int READ_FAILED = 266; // SQLITE_IOERR_READ

    // with their extensions, apart from those of CONSTRAINT
    private static final Set<Integer> DETERMINISTIC = Set.of(
            0, // a refusal of our own
            ERROR, 257, // ERROR_MISSING_COLLSEQ
            4, // ABORT
            516, // ABORT_ROLLBACK
            6, // LOCKED by the statement itself; the lock of another connection has an extended code
            518, // LOCKED_VTAB: the statement writes to an R*Tree that it reads
            READ_ONLY, 267, // CORRUPT_VTAB: a client has damaged a shadow table
            523, // CORRUPT_SEQUENCE: likewise sqlite_sequence
            TOO_BIG, 20, // MISMATCH
            23, // AUTH
            RANGE);

    private ResultCodes() {}

    /// Whether an error follows from the statement and the database alone, so that it may be the statement's result
    /// (S19). Every other code, also one that a later SQLite adds, is this node's trouble.
    ///
    /// @param code SQLite's extended result code
    public static boolean isDeterministic(int code) {
        return (code & 0xff) == CONSTRAINT || DETERMINISTIC.contains(code);
    }

    /// Why an error on the writer means that this node is broken.
    ///
    /// @return empty for an error that every node meets at the same statement
    static Optional<Halt.Reason> broken(SqliteException error) {
        if (isDeterministic(error.code())) return Optional.empty();
        return Optional.of(
                switch (error.primaryCode()) {
                    // PERM, BUSY (nobody else may hold a lock), PROTOCOL and NOLFS
                    case 3, 5, 15, 22, NO_MEMORY, READ_ONLY, IO_ERROR, FULL, CANNOT_OPEN -> Halt.Reason.DISK;
                    case CORRUPT, NOT_A_DATABASE -> Halt.Reason.CORRUPT;
                    default -> Halt.Reason.DEFECT;
                });
    }

    /// Whether a row change that has failed so within a transaction may have left rows that it would not leave
    /// outside one.
    ///
    /// SQLite keeps a statement journal for the constraints that have a conflict resolution, and keeps rows on
    /// purpose if that is `FAIL`. For other errors it may rely on the rollback of the implicit transaction.
    static boolean mayLeaveRows(SqliteException error) {
        return error.primaryCode() != CONSTRAINT || WITHOUT_RESOLUTION.contains(error.code());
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
