// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// All that a node has said about one statement.
///
/// @param rows also those that came before a failure
/// @param rowsAffected empty if the node has not told it
/// @param failure the node's text
/// @param failureCode SQLite's extended code
public record Reply(
        List<Column> columns,
        List<@Nullable Object[]> rows,
        OptionalLong rowsAffected,
        OptionalLong rowid,
        Optional<String> failure,
        int failureCode,
        Receipt receipt) {
    /// Which try of a call the replies come from.
    public enum Source {
        /// This try, and no earlier one can have written.
        ONLY_TRY,
        /// This try, although an earlier one may have written.
        LATER_TRY,
        /// An earlier try with the same key.
        REPEATED,
        /// An earlier try of which the cluster remembers only the outcome of the last statement.
        PARTIAL
    }

    /// The results of a call that is no part of a transaction.
    ///
    /// @param onlyReads whether the call certainly writes nothing
    public static List<Result> results(Call call, boolean onlyReads, List<Reply> replies, Source source, Limits limits)
            throws SQLException {
        var results = new ArrayList<Result>(replies.size());
        for (var reply : replies) {
            var failed = reply.failure.isPresent();
            // A stopped try has not been through the log, where its key would have found the earlier one.
            if (failed && reply.failureCode == Failures.INTERRUPT && source == Source.LATER_TRY) {
                throw Failures.unknown(reply.failure.get(), null);
            }
            var showsRows = onlyReads && call.statements().size() == 1;
            results.add(source == Source.PARTIAL && !failed ? reply.remembered(call) : reply.result(showsRows, limits));
        }
        return results;
    }

    /// The result of one of the steps of a transaction's call. Rows that no digest covers are not shown.
    public Result result(List<Step> steps, Limits limits) {
        var showsRows = failure.isPresent()
                && !receipt.digest().isEmpty()
                && steps.size() == 1
                && SqlKind.of(steps.get(0).sql().text()).onlyReads();
        return result(showsRows, limits);
    }

    /// The failure as the application gets it.
    public Optional<SQLException> error(Limits limits) {
        return failure.map(text -> Failures.ofStatement(text, failureCode, limits.stop()));
    }

    /// @param showsRows whether the rows before a failure are handed out
    private Result result(boolean showsRows, Limits limits) {
        var error = error(limits);
        if (error.isEmpty()) return new Result.Done(columns, Rows.of(rows), rowsAffected.orElse(0), rowid);
        if (rows.isEmpty() || !showsRows) return new Result.Failed(error.get());
        return new Result.Done(columns, Rows.thenFailing(Rows.of(rows), error.get()), 0, OptionalLong.empty());
    }

    /// A statement of which the cluster remembers only that it has run, and of the last one also the count.
    private Result remembered(Call call) throws SQLException {
        if (call.statements().size() == 1
                && SqlKind.of(call.statements().get(0).text()).mayReturnRows()) {
            throw new SQLNonTransientException(
                    "the statement was carried out, but the rows that it returned were lost with a node;"
                            + " do not run it again, read the data with a query",
                    "RQ001");
        }
        return new Result.Done(List.of(), Rows.of(List.of()), rowsAffected.orElse(Statement.SUCCESS_NO_INFO), rowid);
    }
}
