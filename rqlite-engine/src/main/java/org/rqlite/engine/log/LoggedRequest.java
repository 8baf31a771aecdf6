// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.List;
import java.util.Optional;
import org.rqlite.api.Exact;
import org.rqlite.api.Request;
import org.rqlite.api.Statement;

/// A request as the log carries it: with all that makes every node reach the same outcome (I2, A16).
///
/// @param kind the client's verb
/// @param statements in order; checked by the gate before they entered the log
/// @param transaction whether all statements form one transaction
/// @param timeMillis the time that SQL sees, milliseconds since 1970; never falls from entry to entry (S9)
/// @param seed start of the random numbers that SQL sees
/// @param stepBudget most steps of SQLite's virtual machine for the whole request (S6); positive
/// @param key under which it runs once (R1); from feature level 4
/// @param exact present if it has the exact form; from feature level 4
/// @param drafted present if it commits a transaction of several calls; from feature level 4
public record LoggedRequest(
        Request.Kind kind,
        List<Statement> statements,
        boolean transaction,
        long timeMillis,
        long seed,
        long stepBudget,
        Optional<LoggedKey> key,
        Optional<Exact> exact,
        Optional<LoggedTransaction> drafted) {
    /// Copies `statements` and checks the bounds.
    public LoggedRequest {
        statements = List.copyOf(statements);
        if (stepBudget < 1) throw new IllegalArgumentException("step budget must be positive: " + stepBudget);
    }

    /// A request in rqlite's form.
    public LoggedRequest(
            Request.Kind kind,
            List<Statement> statements,
            boolean transaction,
            long timeMillis,
            long seed,
            long stepBudget,
            Optional<LoggedKey> key) {
        this(kind, statements, transaction, timeMillis, seed, stepBudget, key, Optional.empty(), Optional.empty());
    }

    /// Whether the texts after one that has failed are left out.
    public boolean stopsAtFailure() {
        return exact.isPresent() || (transaction && kind != Request.Kind.QUERY);
    }

    /// The commit of a transaction. Its own time and seed are set when it gets its place in the log.
    ///
    /// @param stepBudget for each statement
    public static LoggedRequest commit(
            List<Statement> statements, LoggedTransaction drafted, long stepBudget, Optional<LoggedKey> key) {
        var noRows = Optional.of(new Exact(0, 1, false)); // nobody is told them
        return new LoggedRequest(
                Request.Kind.REQUEST, statements, true, 0, 0, stepBudget, key, noRows, Optional.of(drafted));
    }

    /// One statement of a drafted transaction as a request of its own.
    public LoggedRequest step(int index) {
        var step = drafted.orElseThrow().steps().get(index);
        return new LoggedRequest(
                kind,
                List.of(statements.get(index)),
                false,
                step.timeMillis(),
                step.seed(),
                stepBudget,
                Optional.empty(),
                Optional.of(new Exact(step.lastInsertId(), step.rowsMax(), false)),
                Optional.empty());
    }

    /// A request that changes no row, but leaves the fence as this write would. A recovery runs it in the place of one
    /// that it skips, or all later transactions would be refused.
    public LoggedRequest skipped() {
        var empty = drafted.map(given -> new LoggedTransaction(given.fence(), given.nextFence(), List.of()));
        return new LoggedRequest(
                Request.Kind.EXECUTE, List.of(), transaction, timeMillis, seed, stepBudget, key, exact, empty);
    }
}
