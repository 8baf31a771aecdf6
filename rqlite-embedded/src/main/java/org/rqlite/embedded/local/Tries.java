// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.RefusedException;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;

/// Gives one call to the node until it has an answer, and knows whether a write may have been carried out. It keeps
/// the driver's invariants J1, J2 and J8.
final class Tries {
    private static final long PAUSE_NANOS = 10_000_000L;
    private static final int PAUSES_MAX = 20; // between two tries

    private final Client client;
    private final Limits limits;
    private final Effect effect;
    private boolean inDoubt;
    private int failures;
    private long firstFailureAt;

    /// What a call may do to the database.
    enum Effect {
        NONE,
        WRITE,
        COMMIT
    }

    /// One try.
    interface Try<T> {
        /// Makes the request.
        ///
        /// @throws DatabaseException if the request has failed as a whole
        T with(IdempotencyKey key) throws SQLException;
    }

    Tries(Client client, Limits limits, Effect effect) {
        this.client = client;
        this.limits = limits;
        this.effect = effect;
    }

    /// Whether an earlier try may have written, or may still do so.
    boolean isInDoubt() {
        return inDoubt;
    }

    <T> T run(Try<T> next) throws SQLException {
        var key = client.key(0);
        while (true) {
            var stop = limits.stop();
            if (stop.isPresent())
                throw inDoubt ? Failures.unknown(client.reason(stop.get()), null) : client.stopped(stop.get());
            try {
                return next.with(key);
            } catch (DatabaseException e) {
                if (!inDoubt
                        && e instanceof RefusedException refusal
                        && refusal.expiredAt().isPresent()) {
                    key = client.key(refusal.expiredAt().getAsLong());
                    if (failures > 0) pause(e);
                    else firstFailureAt = System.nanoTime();
                } else {
                    check(e);
                    pause(e);
                }
                failures++;
            } catch (SQLException e) { // such as a user who is no longer let in
                throw inDoubt ? Failures.unknown(e.getMessage(), e) : e;
            }
        }
    }

    /// Returns if another try may do better.
    private void check(DatabaseException fault) throws SQLException {
        var code = fault.code();
        inDoubt |= effect != Effect.NONE && fault.mayHaveCommitted();
        if (code == ErrorCode.CARRIED_OUT && effect != Effect.NONE) throw Failures.unknown(fault.getMessage(), fault);
        if (isPassing(code) || (effect == Effect.COMMIT && inDoubt && code == ErrorCode.BUSY)) return;
        var settled = !inDoubt || (effect == Effect.COMMIT && code.endsTransaction());
        throw settled ? refused(fault, limits) : Failures.unknown(fault.getMessage(), fault);
    }

    private void pause(DatabaseException fault) throws SQLException {
        if (failures == 0) firstFailureAt = System.nanoTime();
        if (limits.stop().isEmpty()
                && System.nanoTime() - firstFailureAt
                        >= client.failoverTimeout().toNanos()) {
            var message = "the node could not serve the call within failoverTimeout (" + fault.getMessage() + ")";
            if (inDoubt) throw Failures.unknown(message, fault);
            throw new SQLTransientConnectionException(message + "; nothing was written", "08006", fault);
        }
        var pauses = ThreadLocalRandom.current().nextInt(Math.min(PAUSES_MAX, 2 * failures + 1)) + 1;
        for (var i = 0; i < pauses && limits.stop().isEmpty(); i++) LockSupport.parkNanos(PAUSE_NANOS);
    }

    static boolean isPassing(ErrorCode code) {
        return code.general() == ErrorCode.UNAVAILABLE || code.general() == ErrorCode.UNKNOWN;
    }

    /// The error of a call that the node has refused for good.
    static SQLException refused(DatabaseException fault, Limits limits) {
        var text = String.valueOf(fault.getMessage());
        if (fault.code() == ErrorCode.UNAUTHORIZED) {
            return new SQLInvalidAuthorizationSpecException(
                    "the leader refuses the user: give all nodes the same users, and the data source one of them",
                    "28000");
        }
        var code = fault.code().general().text();
        return Failures.refused(code, text, fault.sqliteCode(), limits.stop())
                .orElseGet(() -> new SQLException(text, "HY000", fault));
    }
}
