// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.it.oracle.Job.Ending;
import org.rqlite.it.oracle.Job.Route;

/// Runs one program on an empty node, and then each round on the oracle in the order that the node has chosen.
///
/// @param script takes what has run
/// @param counts of what was met, by name
record Trial(SqlClient node, Oracle oracle, List<String> script, Map<String, Long> counts) {
    private static final int ROUNDS = 12;

    void run(Program program) throws SQLException {
        check(Told.by(node, Job.of(program.schema().statements())));
        for (var left = ROUNDS; left > 0; left--) {
            var jobs = program.nextRound();
            if (jobs.size() == 1) check(Told.by(node, jobs.getFirst()));
            else together(jobs);
            checkContents(program.schema());
        }
    }

    private void check(Told told) throws SQLException {
        new Comparison(oracle, told.job(), script).check(told);
        count(told.job().route() == Route.TX ? "transactions" : "requests", 1);
        for (var answer : told.answers()) {
            for (var result : answer.at("results").list())
                count(result.at("error").isPresent() ? "errors" : "results", 1);
        }
    }

    private void together(List<Job> jobs) throws SQLException {
        List<Told> all = send(jobs);
        Map<Integer, Long> turns = node.query("SELECT job, id FROM turn").stream()
                .collect(Collectors.toMap(row -> Integer.valueOf(row.getFirst()), row -> Long.valueOf(row.getLast())));
        var placed = new ArrayList<Told>();
        for (var told : all) {
            if (turns.containsKey(told.job().number()) || (told.job().route() != Route.TX && told.turn() > 0))
                placed.add(told);
            else checkUncommitted(told);
        }
        // a request that was rolled back has left its turn to the next
        placed.sort(Comparator.comparing(
                        (Told told) -> turns.getOrDefault(told.job().number(), told.turn()))
                .thenComparing(told -> turns.containsKey(told.job().number())));
        script.add("-- at the same time, beside " + (all.size() - placed.size()) + " jobs that have not committed:");
        for (var told : placed) check(told);
        script.add("-- one at a time again");
        var indexes = all.stream()
                .map(told -> told.last().at("raft_index").number())
                .filter(index -> index > 0)
                .toList();
        count("grouped", indexes.size() - indexes.stream().distinct().count());
    }

    private List<Told> send(List<Job> jobs) {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var sent = jobs.stream()
                    .map(job -> CompletableFuture.supplyAsync(() -> Told.by(node, job), clients))
                    .toList();
            return sent.stream().map(CompletableFuture::join).toList();
        }
    }

    /// Nothing tells which state such a job has seen. It must have a reason, and the contents must not show it.
    private void checkUncommitted(Told told) {
        var error = told.last().at("error");
        var conflicts = told.last().at("code").text().equals("conflict");
        var rolledBack =
                !error.isPresent() && (told.end().isEmpty() || told.job().ending() == Ending.ROLLBACK);
        if (!conflicts && !rolledBack && !error.text().contains("FOREIGN KEY constraint failed"))
            throw new AssertionError("not stored, with the error " + error.text() + ": " + told.job());
        if (conflicts) count("conflicts", 1);
    }

    private void checkContents(Schema schema) throws SQLException {
        var queries = new ArrayList<>(schema.contents());
        queries.add("SELECT id, job FROM turn");
        var job = Job.of(queries);
        var rowid = oracle.lastRowid();
        new Comparison(oracle, job, new ArrayList<>()).check(Told.by(node, job));
        oracle.lastRowid(rowid);
    }

    private void count(String name, long more) {
        counts.merge(name, more, Long::sum);
    }
}
