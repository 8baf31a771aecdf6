// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.database;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.http.Response;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// A transaction of `/db/tx`, from `BEGIN` to its end.
///
/// It keeps each statement with its stamp and its digest. If the node loses the transaction, because the user has
/// paused or the leader has changed, they run again in a new one and must have the same results. The node's limit for
/// the statements of a transaction bounds that list.
final class Transaction {
    private static final int TRIES_MAX = 4;
    private static final RowSink NO_ROWS = _ -> {};
    private static final String ABORTED = "The transaction was rolled back. End it with ROLLBACK, and begin it again.";

    private final Client client;
    private final Settings settings;
    private final String mode;
    private final long firstInsertId;
    private final List<String> transcript = new ArrayList<>();
    private final BitSet failures = new BitSet(); // by the place in the transcript
    private String path = ""; // empty while no node has it
    private String resumes = ""; // the parameter by which a node knows whether an operator has cancelled it
    private int call;
    private boolean aborted;

    Transaction(Client client, Settings settings, Sql.Control begin, long lastInsertId) {
        this.client = client;
        this.settings = settings;
        this.mode = begin == Sql.Control.BEGIN ? "deferred" : "immediate";
        this.firstInsertId = lastInsertId;
    }

    /// The members of a statement in the exact form.
    static String members(Sql sql) {
        return "\"sql\":" + Json.quoted(sql.text()) + ",\"args\":" + Json.write(new Value.Items(sql.values()));
    }

    boolean isAborted() {
        return aborted;
    }

    void begin() {
        try {
            if (!client.isExact() && !client.refusesUser()) {
                var hint = "Pipe the whole transaction into the shell as one line.";
                throw new ShellException(Failure.COMMAND, "this node has no transactions that span requests", hint);
            }
            resume();
        } catch (ShellException e) {
            throw notBegun(e);
        }
    }

    ShellException notBegun(ShellException cause) {
        aborted = true;
        return cause.withHint("Statements are refused until you enter ROLLBACK.");
    }

    /// Runs statements up to the first that fails. If the call is cancelled, none of them has run.
    Answer run(List<Sql> statements, RowSink sink) {
        if (aborted) throw new ShellException(Failure.COMMAND, "the statement was not run", ABORTED);
        var rowid = settings.isOn(Settings.Switch.CHANGES) ? ",\"rowid\":true" : "";
        var sent = statements.stream().map(sql -> "{" + members(sql) + rowid).toList();
        var body = "{\"statements\":[" + String.join("},", sent) + "}]}";
        try {
            var response = send(() -> Request.post(Request.Kind.CALL, path + "?timings&call=" + call, body));
            if (response.code().equals("refused")
                    && response.peek().member("open").isTrue()) return new Answer(Value.NULL, List.of(response.peek()));
            var answer = Answer.read(response, sink);
            var error = answer.whole().member("error");
            if (!error.isNull() || !answer.whole().member("open").isTrue())
                throw new ShellException(Failure.STATEMENT, error.textOr(answer.error()));
            call++;
            for (int i = 0; i < answer.results().size(); i++) {
                var digest = answer.results().get(i).member("digest");
                var stamp = answer.results().get(i).member("stamp");
                var stamped = stamp.isNull() ? "" : ",\"stamp\":" + Json.write(stamp);
                if (digest.isNull()) continue;
                failures.set(
                        transcript.size(),
                        !answer.results().get(i).member("error").isNull());
                transcript.add(sent.get(i) + stamped + ",\"expect\":" + Json.write(digest) + "}");
            }
            return answer;
        } catch (ShellException e) {
            release();
            if (e.failure() == Failure.CANCELLED) throw e;
            aborted = true;
            throw e.withHint(ABORTED);
        }
    }

    /// Runs all writes or none: after a failure the transaction is resumed without them.
    Answer atomically(List<Sql> writes) {
        int before = transcript.size();
        var answer = run(writes, NO_ROWS);
        if (!answer.error().isEmpty()) {
            failures.clear(before, transcript.size());
            transcript.subList(before, transcript.size()).clear();
            release();
        }
        return answer;
    }

    Answer commit() {
        if (aborted) throw new ShellException("the transaction was rolled back earlier, and nothing was committed");
        try {
            var answer = Answer.read(
                    send(() -> Request.post(Request.Kind.WRITE, path + "/commit?calls=" + (call - 1), "")), NO_ROWS);
            path = "";
            return answer.successful();
        } catch (ShellException e) {
            throw e.failure() == Failure.UNKNOWN ? e : e.withHint("The transaction was rolled back.");
        }
    }

    /// Rolls back at the node, which also stops a running call.
    void release() {
        try {
            if (!path.isEmpty()) client.sendAside(Request.delete(path, "")).close();
        } catch (IOException | ShellException _) {
            // the node ends a silent transaction by itself
        }
        path = "";
    }

    private Response send(Supplier<Request> request) {
        for (int tries = 1; ; tries++) {
            try {
                if (path.isEmpty()) resume();
                var response = client.send(request.get());
                var lost = response.code().equals("lost") || response.code().equals("unavailable");
                if (!lost || tries == TRIES_MAX) return response;
            } catch (ShellException e) {
                if (e.failure() != Failure.UNREACHABLE || tries == TRIES_MAX) throw e;
            }
            release();
        }
    }

    /// A statement that has failed ends its call again. In one call with a later write, a query would not yield
    /// the rows that came before its error.
    private void resume() {
        call = 1;
        int from = 0;
        do {
            int failure = failures.nextSetBit(from);
            int to = failure < 0 ? transcript.size() : failure + 1;
            repeat(transcript.subList(from, to));
            from = to;
        } while (from < transcript.size());
    }

    private void repeat(List<String> statements) {
        var target = call == 1 ? "db/tx?mode=" + mode + resumes : path + "?call=" + call;
        var beginning = call == 1 ? "{\"last_insert_id\":" + firstInsertId + "," : "{";
        var body = beginning + "\"statements\":[" + String.join(",", statements) + "]}";
        var response = client.send(Request.post(Request.Kind.CALL, target, body));
        if (response.code().equals("lost") || response.code().equals("unavailable"))
            throw new ShellException(Failure.UNREACHABLE, response.refusal().text());
        var answer = Answer.read(response, NO_ROWS);
        var whole = answer.whole();
        if (whole.member("open").isTrue()) {
            var id = Request.encoded(whole.member("tx").text());
            path = "db/tx/" + id;
            resumes = "&resumes=" + id;
        }
        call++;
        if (!whole.member("open").isTrue()
                || answer.results().size() != statements.size()
                || !answer.error().isEmpty())
            throw new ShellException(
                    "the transaction cannot go on: " + whole.member("error").textOr(answer.error()));
    }
}
