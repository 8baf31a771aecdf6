// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import java.sql.SQLException;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs a transaction again after a conflict.
///
/// SQLState 40001 means that nothing was written. It can come from any statement or from the commit, and Spring wraps
/// these in different exceptions. The driver lets the next attempt go first, so no pause is needed.
@Component
class Retries {
    private static final int ATTEMPTS_MAX = 10;

    private final TransactionTemplate transactions;

    Retries(TransactionTemplate transactions) {
        this.transactions = transactions;
    }

    /// @param work must do nothing outside the database that cannot be done twice
    <T> T inTransaction(Supplier<T> work) {
        for (var attempt = 1; ; attempt++) {
            try {
                return transactions.execute(status -> work.get());
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS_MAX || !isConflict(e)) throw e;
            }
        }
    }

    private static boolean isConflict(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && "40001".equals(sql.getSQLState())) return true;
        }
        return false;
    }
}
