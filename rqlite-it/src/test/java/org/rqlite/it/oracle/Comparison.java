// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.oracle.Job.Call;
import org.rqlite.it.oracle.Job.Ending;
import org.rqlite.it.oracle.Job.Route;
import org.rqlite.it.oracle.Oracle.Done;
import org.rqlite.it.oracle.Oracle.Failed;
import org.rqlite.it.oracle.Oracle.Outcome;
import org.rqlite.it.oracle.Oracle.Refused;

/// Does one job on the oracle as the HTTP reference describes its route, and fails where the node has told otherwise.
///
/// @param script takes what has run, as SQL with the oracle's results in comments
record Comparison(Oracle oracle, Job job, List<String> script) {
    private static final String NO_ERROR = "no error";

    /// The result of a text.
    ///
    /// @param view puts a result of the node into the same words
    private record Expected(Text text, Outcome outcome, String words, Function<Json, String> view) {}

    void check(Told told) throws SQLException {
        script.add("-- job %d: %s, %s".formatted(job.number(), job.route(), job.ending())
                + (job.route().isExact() ? ", last_insert_id=" + job.lastRowid() : ""));
        if (job.route().isExact()) oracle.lastRowid(job.lastRowid());
        if (job.ending() != Ending.AUTO_COMMIT) oracle.own("BEGIN");
        if (job.route() == Route.TX) transaction(told);
        else request(told.last());
    }

    private void request(Json answer) throws SQLException {
        var expected = run(job.calls().getFirst());
        var succeeded = expected.getLast().outcome() instanceof Done;
        var error = NO_ERROR;
        if (job.ending() == Ending.COMMIT && succeeded) {
            error = commit();
        } else if (oracle.inTransaction()) {
            oracle.own("ROLLBACK");
            if (job.ending() == Ending.AUTO_COMMIT && (succeeded || expected.size() > 1))
                expected.add(refusal(expected.removeLast().text(), new Refused("left open")));
        }
        same("the request", error, error(answer, error));
        if (error.equals(NO_ERROR)) compare(expected, answer);
    }

    private void transaction(Told told) throws SQLException {
        for (var i = 0; i < told.answers().size(); i++) {
            var answer = told.answers().get(i);
            var expected = run(job.calls().get(i));
            same("the call", NO_ERROR, error(answer, NO_ERROR));
            compare(expected, answer);
            if (expected.getLast().outcome() instanceof Refused) oracle.own("ROLLBACK"); // it has exceeded a limit
            same("whether the transaction is open", oracle.inTransaction(), Told.isOpen(answer));
        }
        if (told.end().isEmpty()) return;
        if (job.ending() == Ending.ROLLBACK) oracle.own("ROLLBACK");
        var error = job.ending() == Ending.COMMIT ? commit() : NO_ERROR;
        same("the end of the transaction", error, error(told.last(), error));
    }

    private String commit() throws SQLException {
        if (!(oracle.run("COMMIT", 0) instanceof Failed failed)) return NO_ERROR;
        oracle.own("ROLLBACK");
        return failed.message();
    }

    private List<Expected> run(Call call) throws SQLException {
        if (job.route() == Route.TX || call.rowsMax() > 0)
            script.add(
                    "-- call, max_rows=" + call.rowsMax() + (call.disturbed() ? ", then another client writes" : ""));
        var results = new ArrayList<Expected>();
        for (var text : call.texts()) {
            var result = job.route().isExact() ? exactly(text, call) : asRqlite(text);
            script.add(text.sql() + "; -- " + result.words());
            results.add(result);
            if (job.stopsAtFailure() && !(result.outcome() instanceof Done)) break;
        }
        return results;
    }

    private Expected exactly(Text text, Call call) throws SQLException {
        var before = oracle.lastRowid();
        var changes = 0L;
        var last = new Done(List.of());
        for (var statement : text.statements()) {
            switch (oracle.run(statement, call.rowsMax())) {
                case Done done -> last = done;
                case Failed failed -> {
                    return failure(text, failed);
                }
                case Refused refused -> {
                    return refusal(text, refused);
                }
            }
            if (Text.changesRows(statement)) changes += oracle.changes();
        }
        var untold = call.asksRowids() ? before : oracle.lastRowid();
        return success(
                text,
                last,
                last.rows() + " " + counters(changes, oracle.lastRowid()),
                result -> rows(result.at("rows")) + " "
                        + counters(number(result, "rows_affected", 0), number(result, "rowid", untold)));
    }

    /// As in rqlite, only the last statement of a query runs, and a `SELECT` within a write stops at its first row.
    private Expected asRqlite(Text text) throws SQLException {
        var isQuery = job.route() == Route.REQUEST && text.readsOnly();
        var end = text.statements().getLast();
        var last = new Done(List.of());
        for (var statement : isQuery ? List.of(end) : text.statements()) {
            switch (oracle.run(statement, Text.reads(statement) && !isQuery ? 1 : 0)) {
                case Done done -> last = done;
                case Failed failed -> {
                    return failure(text, failed);
                }
                case Refused refused -> {
                    return refusal(text, refused);
                }
            }
        }
        if (isQuery || end.contains("RETURNING"))
            return success(text, last, last.rows().toString(), result -> rows(result.at("values")));
        if (!Text.changesRows(end)) return success(text, last, "done", _ -> "done"); // its counters are not its own
        return success(
                text,
                last,
                counters(oracle.changes(), oracle.lastRowid()),
                result -> counters(number(result, "rows_affected", 0), number(result, "last_insert_id", 0)));
    }

    private static Expected success(Text text, Done done, String words, Function<Json, String> view) {
        return new Expected(
                text,
                done,
                words,
                result -> result.at("error").isPresent() ? result.at("error").text() : view.apply(result));
    }

    private Expected failure(Text text, Failed failed) {
        var untold = job.route().isExact() ? 0 : failed.code();
        return new Expected(
                text,
                failed,
                failed.message() + ", code " + failed.code(),
                result -> error(result, NO_ERROR) + ", code " + number(result, "sqlite_code", untold));
    }

    private static Expected refusal(Text text, Refused refused) {
        return new Expected(
                text, refused, "refused: " + refused.words(), result -> "refused: " + error(result, refused.words()));
    }

    private static void compare(List<Expected> expected, Json answer) {
        var results = answer.at("results").list();
        for (var i = 0; i < Math.min(expected.size(), results.size()); i++) {
            var one = expected.get(i);
            same(one.text().sql(), one.words(), one.view().apply(results.get(i)));
        }
        same("the number of results", expected.size(), results.size());
    }

    private static void same(String what, Object ofOracle, Object ofNode) {
        if (!ofOracle.equals(ofNode))
            throw new AssertionError("%s%n  SQLite: %s%n  node:   %s".formatted(what, ofOracle, ofNode));
    }

    /// The error of an answer or a result, cut down to these words if it has them.
    private static String error(Json answer, String words) {
        var error = answer.at("error");
        if (!error.isPresent()) return NO_ERROR;
        return error.text().contains(words) ? words : error.text();
    }

    private static String counters(long changes, long rowid) {
        return "changes=" + changes + " rowid=" + rowid;
    }

    private static long number(Json result, String name, long absent) {
        return result.at(name).isPresent() ? result.at(name).number() : absent;
    }

    private static String rows(Json rows) {
        return rows.list().stream()
                .map(row -> row.list().stream().map(Json::text).toList())
                .toList()
                .toString();
    }
}
