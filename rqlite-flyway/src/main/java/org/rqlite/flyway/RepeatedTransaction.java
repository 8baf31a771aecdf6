// SPDX-License-Identifier: Apache-2.0
package org.rqlite.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;

/// Runs an outermost transaction of Flyway again after a conflict.
///
/// Flyway takes no lock in SQLite. It reads its history, migrates and records that in one transaction, so of two
/// instances that pick the same migration one has a conflict. That one then reads the history anew, and finds the
/// migration done.
record RepeatedTransaction(Connection connection, ExecutionTemplate once) implements ExecutionTemplate {
    private static final int ATTEMPTS_MAX = 20;
    private static final int CAUSES_MAX = 20;

    @Override
    public <T> T execute(Callable<T> work) {
        var attempts = isOutermost() ? ATTEMPTS_MAX : 1;
        for (var attempt = 1; ; attempt++) {
            try {
                return once.execute(work);
            } catch (FlywayException e) {
                if (attempt == attempts || !isConflict(e)) throw e;
            }
        }
    }

    private boolean isOutermost() {
        try {
            return connection.getAutoCommit();
        } catch (SQLException e) {
            throw new FlywaySqlException("Unable to read the commit mode of the connection", e);
        }
    }

    private static boolean isConflict(Throwable failure) {
        var cause = failure;
        for (var depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            if (cause instanceof SQLException sql && "40001".equals(sql.getSQLState())) return true;
        }
        return false;
    }
}
