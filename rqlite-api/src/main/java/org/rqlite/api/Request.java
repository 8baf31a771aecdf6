// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What one client call asks of the database.
///
/// @param kind which of the three verbs
/// @param statements in the order in which they run
/// @param transaction whether all statements form one transaction
/// @param read how fresh reads must be; not used by `EXECUTE`
/// @param dbTimeout limit on the time inside SQLite: for reads by the clock, for writes as a budget of
///     steps that is the same on every node; zero means the node's default
/// @param timeout longest wait for an answer; afterwards a write is of unknown fate
/// @param qualified whether what only reads names its columns `table.column`, where they come from a table
/// @param firmTimeout whether `timeout` also stops a write that is still running; otherwise the time for which the
///     write runs does not count, and only `dbTimeout` limits it
/// @param origin who sent it
/// @param exact present if it has the exact form
/// @param key under which it is carried out once; not used if it only reads
public record Request(
        Kind kind,
        List<Statement> statements,
        boolean transaction,
        ReadPolicy read,
        Duration dbTimeout,
        Duration timeout,
        boolean qualified,
        boolean firmTimeout,
        Origin origin,
        Optional<Exact> exact,
        Optional<IdempotencyKey> key) {
    /// The client verbs.
    public enum Kind {
        /// Runs writes; answers counters, or rows for `RETURNING`.
        EXECUTE,
        /// Runs reads on a read-only connection; answers rows.
        QUERY,
        /// Runs both; each statement is classified by SQLite.
        REQUEST
    }

    /// Copies `statements` and checks the bounds.
    public Request {
        statements = List.copyOf(statements);
        if (dbTimeout.isNegative()) throw new IllegalArgumentException("db timeout must not be negative: " + dbTimeout);
        if (!timeout.isPositive()) throw new IllegalArgumentException("timeout must be positive: " + timeout);
    }

    /// A request in rqlite's form, without a key.
    ///
    /// @param kind which of the three verbs
    /// @param statements in the order in which they run
    /// @param transaction whether all statements form one transaction
    /// @param read how fresh reads must be
    /// @param dbTimeout limit on the time inside SQLite
    /// @param timeout longest wait for an answer
    /// @param qualified whether reads name their columns `table.column`
    /// @param firmTimeout whether `timeout` also stops a write that is still running
    /// @param origin who sent it
    public Request(
            Kind kind,
            List<Statement> statements,
            boolean transaction,
            ReadPolicy read,
            Duration dbTimeout,
            Duration timeout,
            boolean qualified,
            boolean firmTimeout,
            Origin origin) {
        this(
                kind,
                statements,
                transaction,
                read,
                dbTimeout,
                timeout,
                qualified,
                firmTimeout,
                origin,
                Optional.empty(),
                Optional.empty());
    }

    /// A request of unknown origin whose timeout does not stop a running write.
    ///
    /// @param kind which of the three verbs
    /// @param statements in the order in which they run
    /// @param transaction whether all statements form one transaction
    /// @param read how fresh reads must be
    /// @param dbTimeout limit on the time inside SQLite
    /// @param timeout longest wait for an answer
    /// @param qualified whether reads name their columns `table.column`
    public Request(
            Kind kind,
            List<Statement> statements,
            boolean transaction,
            ReadPolicy read,
            Duration dbTimeout,
            Duration timeout,
            boolean qualified) {
        this(kind, statements, transaction, read, dbTimeout, timeout, qualified, false, Origin.UNKNOWN);
    }

    /// A request that names columns as SQLite does.
    ///
    /// @param kind which of the three verbs
    /// @param statements in the order in which they run
    /// @param transaction whether all statements form one transaction
    /// @param read how fresh reads must be
    /// @param dbTimeout limit on the time inside SQLite
    /// @param timeout longest wait for an answer
    public Request(
            Kind kind,
            List<Statement> statements,
            boolean transaction,
            ReadPolicy read,
            Duration dbTimeout,
            Duration timeout) {
        this(kind, statements, transaction, read, dbTimeout, timeout, false);
    }

    /// The same request with other statements.
    ///
    /// @param others in the place of [#statements()]
    /// @return a changed copy
    public Request with(List<Statement> others) {
        return new Request(
                kind, others, transaction, read, dbTimeout, timeout, qualified, firmTimeout, origin, exact, key);
    }

    /// The same request under a key.
    ///
    /// @param other in the place of [#key()]
    /// @return a changed copy
    public Request with(IdempotencyKey other) {
        return new Request(
                kind,
                statements,
                transaction,
                read,
                dbTimeout,
                timeout,
                qualified,
                firmTimeout,
                origin,
                exact,
                Optional.of(other));
    }

    /// What it does with a transaction that spans several requests.
    ///
    /// @return empty if it stands alone
    public Optional<TransactionCall> call() {
        return exact.flatMap(Exact::call);
    }
}
