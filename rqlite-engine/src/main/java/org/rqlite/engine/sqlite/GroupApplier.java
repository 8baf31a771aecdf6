// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.sql.ScriptCache;

/// Applies requests in order, many in one transaction (A4). How they are grouped, which depends on the
/// moment, shows neither in the answers nor in the database (I2): a group that SQLite would roll back is
/// given up, and its requests run again. Apply thread only.
final class GroupApplier {
    private static final long GROUP_SIZE_MAX = 8 << 20; // bytes of SQL and values, roughly
    private static final long GROUP_NANOS_MAX = 20_000_000;
    private static final int HOSTILE_TEXTS_MAX = 1024;
    private static final int HOSTILE_TEXT_LENGTH_MAX = 4096;

    private final ScriptCache scripts;

    private final int groupRequestsMax;
    // texts that made a group fail, so that nobody can double the others' work for ever
    private final Map<String, Precaution> hostile = new LinkedHashMap<>();

    private volatile Writer writer; // read by any thread
    private volatile boolean stopped; // set by any thread
    private RequestRunner runner;

    private enum Precaution {
        SAVEPOINTS,
        ALONE
    }

    GroupApplier(Writer writer, ScriptCache scripts, int groupRequestsMax) {
        this.writer = writer;
        this.scripts = scripts;
        this.groupRequestsMax = groupRequestsMax;
        runner = new RequestRunner(writer, scripts);
    }

    /// Applies requests; committed when it returns (I4).
    ///
    /// @return one result for each, in order
    List<RequestResult> apply(List<LoggedRequest> requests) {
        var results = new ArrayList<RequestResult>(requests.size());
        try {
            while (results.size() < requests.size()) {
                var rest = requests.subList(results.size(), requests.size());
                if (isolated(rest.getFirst())) {
                    results.add(runner.alone(rest.getFirst()));
                    reopenIfNeeded();
                } else {
                    results.addAll(applyGroup(rest));
                }
            }
            writer.checkNotStopped(); // an interruption may have passed for the failure of a request
            writer.publishFence();
        } catch (SqliteException e) {
            throw unexpected(e);
        } catch (BrokenDatabaseException e) {
            writer.checkNotStopped(); // the interruption may have been the cause
            throw e;
        }
        runner.end(); // not after a failure: the node's last message names the statement
        return results;
    }

    /// The present connection. Any thread.
    Writer writer() {
        return writer;
    }

    /// Interrupts the statement that runs, and all later ones. Any thread.
    void stop() {
        stopped = true;
        writer.stop();
    }

    /// Goes by the rules of a feature level from now on (S5).
    void raise(int level) {
        writer.raise(level);
        reopenIfNeeded();
    }

    private void reopenIfNeeded() {
        if (!writer.like().needsNewConnection()) return;
        writer = writer.reopen();
        runner = new RequestRunner(writer, scripts);
        if (stopped) writer.stop();
    }

    /// Captures changes by these rules from the next request on.
    void capture(CaptureRules rules, ChangeSink sink) {
        try {
            writer.capture().follow(rules, sink);
        } catch (SqliteException e) {
            throw unexpected(e);
        }
    }

    // of a statement of our own, such as BEGIN: no request is to blame
    private IllegalStateException unexpected(SqliteException e) {
        writer.checkNotStopped();
        ResultCodes.haltIfBroken(e);
        return new IllegalStateException(
                "unexpected error of SQLite, code=" + e.code() + " error=" + e.getMessage(), e);
    }

    // results of the first requests, at least one, of as many as one transaction may hold; nothing looks ahead for its
    // end, or a long queue would be read again for each group
    private List<RequestResult> applyGroup(List<LoggedRequest> requests) {
        var insertId = writer.counters().lastInsertId();
        var rows = writer.counters().rowsAffected();
        var fence = writer.fence();
        var results = new ArrayList<RequestResult>();
        var bytes = 0L;
        var begun = System.nanoTime();
        writer.run("BEGIN IMMEDIATE");
        writer.beginStatistics();
        for (var request : requests) {
            bytes += size(request);
            if (!results.isEmpty() && (bytes > GROUP_SIZE_MAX || isolated(request))) break;
            var mode = Mode.inGroup(writer);
            var result = runner.inGroup(request, needs(request, Precaution.SAVEPOINTS) ? mode.withSavepoints() : mode);
            if (result.isEmpty()) {
                var precaution = runner.isTroubled() ? Precaution.ALONE : Precaution.SAVEPOINTS;
                for (var text : request.statements()) remember(text.sql(), precaution);
                giveUp(insertId, rows, fence);
                return applyAround(requests, results.size());
            }
            results.add(result.get());
            if (results.size() >= groupRequestsMax || System.nanoTime() - begun > GROUP_NANOS_MAX) break;
        }
        if (writer.attempt("COMMIT").isEmpty()) {
            writer.capture().drain();
            return results;
        }
        giveUp(insertId, rows, fence);
        return requests.subList(0, results.size()).stream().map(runner::alone).toList();
    }

    private void giveUp(long insertId, long rows, long fence) {
        writer.fence(fence);
        writer.attempt("ROLLBACK"); // fails if SQLite did it before
        writer.schema().invalidate();
        writer.statisticsRolledBack();
        writer.counters().restore(insertId, rows);
    }

    // those before the one that made the group fail, then that one
    private List<RequestResult> applyAround(List<LoggedRequest> requests, int culprit) {
        var results = new ArrayList<RequestResult>(culprit + 1);
        while (results.size() < culprit) results.addAll(applyGroup(requests.subList(results.size(), culprit)));
        results.add(runner.alone(requests.get(culprit)));

        return results;
    }

    private void remember(String sql, Precaution precaution) {
        if (sql.length() > HOSTILE_TEXT_LENGTH_MAX) return;
        hostile.put(sql, precaution);
        if (hostile.size() > HOSTILE_TEXTS_MAX)
            hostile.remove(hostile.keySet().iterator().next());
    }

    private boolean isolated(LoggedRequest request) {
        if (writer.schema().virtualTables()) return true;
        if (writer.state().foreignKeys() && writer.schema().deferredConstraints()) return true;
        for (var text : request.statements()) {
            if (scripts.script(text.sql()).isolated()) return true;
        }
        return needs(request, Precaution.ALONE);
    }

    private boolean needs(LoggedRequest request, Precaution precaution) {
        if (hostile.isEmpty()) return false;
        for (var text : request.statements()) if (hostile.get(text.sql()) == precaution) return true;
        return false;
    }

    private static long size(LoggedRequest request) {
        var size = 0L;
        for (var text : request.statements()) {
            size += text.sql().length();
            for (var parameter : text.parameters()) size += size(parameter.value());
        }
        return size;
    }

    /// The bytes of a value, roughly.
    static long size(Value value) {
        return switch (value) {
            case Value.Text(var text) -> text.length();
            case Value.Blob(var bytes) -> bytes.size();
            case Value.Null _, Value.Int _, Value.Real _ -> 8;
        };
    }
}
