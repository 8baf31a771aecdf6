// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.it.oracle.Job.Call;
import org.rqlite.it.oracle.Job.Ending;
import org.rqlite.it.oracle.Job.Route;

/// What a node has told the client of a job.
///
/// @param answers one for each call, up to the one that has ended a transaction
/// @param end the answer to the commit or rollback of a transaction that was still open
record Told(Job job, List<Json> answers, Optional<Json> end) {
    /// Does the job. Any thread.
    static Told by(SqlClient node, Job job) {
        if (job.route() == Route.TX) return transaction(node, job);
        var path = "/db/" + job.route().name().toLowerCase(Locale.ROOT) + "?raft_index"
                + (job.ending() == Ending.COMMIT ? "&transaction" : "");
        return new Told(job, List.of(ask(node, "POST", path, body(job, 0))), Optional.empty());
    }

    private static Told transaction(SqlClient node, Job job) {
        var answers = new ArrayList<Json>();
        var path = "/db/tx";
        for (var i = 0; i < job.calls().size(); i++) {
            var answer = ask(node, "POST", i == 0 ? path : path + "?call=" + (i + 1), body(job, i));
            answers.add(answer);
            if (!isOpen(answer) || answer.at("error").isPresent()) return new Told(job, answers, Optional.empty());
            path = "/db/tx/" + answer.at("tx").text();
            if (job.calls().get(i).disturbed()) node.execute("DELETE FROM turn WHERE id = 0");
        }
        var end = job.ending() == Ending.COMMIT
                ? ask(node, "POST", path + "/commit?calls=" + answers.size(), "")
                : ask(node, "DELETE", path, "");
        return new Told(job, answers, Optional.of(end));
    }

    static boolean isOpen(Json answer) {
        return answer.at("open").text().equals("true");
    }

    // no generated SQL has a character that JSON escapes
    private static String body(Job job, int number) {
        Call call = job.calls().get(number);
        var form = switch (job.route()) {
            case EXECUTE, REQUEST -> "\"%s\"";
            case STATEMENTS -> "{\"sql\":\"%s\"}";
            case TX -> "{\"sql\":\"%s\",\"rowid\":" + call.asksRowids() + "}";
        };
        var texts = call.texts().stream()
                .map(text -> form.formatted(text.sql()))
                .collect(Collectors.joining(",", "[", "]"));
        if (!job.route().isExact()) return texts;
        var rowid = number == 0 ? ",\"last_insert_id\":" + job.lastRowid() : "";
        return "{\"statements\":%s,\"max_rows\":%d%s}".formatted(texts, call.rowsMax(), rowid);
    }

    private static Json ask(SqlClient node, String method, String path, String body) {
        var request = node.request(path).method(method, HttpRequest.BodyPublishers.ofString(body));
        var text = node.ask(request.build()).map(answer -> answer.body()).orElse("nothing");
        if (!text.startsWith("{")) throw new AssertionError("the node answers " + text + " to " + path + " " + body);
        return Json.parse(text);
    }

    Json last() {
        return end.orElse(answers.getLast());
    }

    /// The rowid that a request was told for its turn; -1 if it has failed as a whole.
    long turn() {
        return answers.getFirst().at("results").list().stream()
                .findFirst()
                .map(result -> result.at(job.route().isExact() ? "rowid" : "last_insert_id")
                        .number())
                .orElse(-1L);
    }
}
