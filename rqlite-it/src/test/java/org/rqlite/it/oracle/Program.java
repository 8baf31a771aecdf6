// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.rqlite.it.oracle.Job.Call;
import org.rqlite.it.oracle.Job.Ending;
import org.rqlite.it.oracle.Job.Route;

/// Makes the rounds of jobs that follow from a seed. The jobs of a round are sent at the same time.
///
/// Each of them then inserts a row into the table `turn`, which shows the order that the node has chosen.
final class Program {
    private static final List<Route> SINGLE = List.of(Route.EXECUTE, Route.REQUEST, Route.STATEMENTS);

    private final Dice dice;
    private final Schema schema;
    private final RandomSql sql;
    private int jobs;
    private boolean rowidKnown; // the exact form has a last rowid of its own, and leaves the database's unspecified

    Program(long seed) {
        dice = new Dice(new SplittableRandom(seed));
        schema = new Schema(dice);
        sql = new RandomSql(dice, schema);
    }

    Schema schema() {
        return schema;
    }

    List<Job> nextRound() {
        var round = switch (dice.below(12)) {
            case 0 -> dice.several(8, 16, () -> withTurn(request()));
            case 1 -> dice.several(3, 8, () -> dice.oneIn(4) ? withTurn(request()) : transaction());
            case 2, 3, 4 -> List.of(transaction());
            case 5 -> List.of(schema.indexesLike() ? single() : setting());
            default -> List.of(single());
        };
        rowidKnown = round.size() == 1 && !round.getFirst().route().isExact();
        return round;
    }

    private Job setting() {
        return Job.of(List.of("PRAGMA case_sensitive_like = " + dice.of("ON", "ON", "OFF")));
    }

    private Job single() {
        var job = request();
        var writes = !job.calls().getFirst().texts().stream().allMatch(Text::readsOnly);
        return job.route().isExact() || (rowidKnown && writes) ? job : withTurn(job);
    }

    private Job request() {
        var route = dice.of(SINGLE);
        var ending = dice.oneIn(3) ? Ending.COMMIT : Ending.AUTO_COMMIT;
        var texts = new ArrayList<>(dice.several(1, 4, sql::text));
        if (dice.oneIn(6)) {
            texts.add(dice.below(texts.size()), Text.of("SAVEPOINT s"));
            texts.addAll(List.of(Text.of(sql.savepoint()), sql.text(), Text.of("RELEASE s")));
        }
        if (ending == Ending.AUTO_COMMIT && dice.oneIn(5)) {
            texts.addFirst(Text.of("BEGIN"));
            texts.add(Text.of(dice.of("COMMIT", "COMMIT", "COMMIT", "ROLLBACK", "SELECT 1")));
        }
        var call = new Call(texts, route.isExact() ? rowsMax() : 0, true, false);
        return new Job(++jobs, route, ending, List.of(call), dice.below(3));
    }

    /// The turn comes first, so that its rowid tells the place of a request that is rolled back, too.
    private static Job withTurn(Job job) {
        var call = job.calls().getFirst();
        var texts = new ArrayList<>(call.texts());
        texts.addFirst(turn(job.number()));
        var calls = List.of(new Call(texts, call.rowsMax(), true, false));
        return new Job(job.number(), job.route(), job.ending(), calls, job.lastRowid());
    }

    private static Text turn(int job) {
        return Text.of("INSERT INTO turn(job) VALUES(" + job + ")");
    }

    private Job transaction() {
        var calls = new ArrayList<Call>();
        if (dice.oneIn(3)) calls.add(call(List.of(new Text(dice.several(1, 2, sql::select)))));
        calls.addAll(dice.several(1, 5, () -> call(dice.several(1, 2, this::step))));
        var last = new ArrayList<>(List.of(turn(++jobs)));
        // what the commit must store; a transaction that has read less can outlive the writes of others
        if (!dice.oneIn(3)) schema.contents().forEach(query -> last.add(Text.of(query)));
        calls.add(new Call(last, 0, false, dice.oneIn(10)));
        return new Job(jobs, Route.TX, dice.oneIn(6) ? Ending.ROLLBACK : Ending.COMMIT, calls, dice.below(3));
    }

    private Text step() {
        return dice.oneIn(4) ? Text.of(sql.savepoint()) : sql.text();
    }

    private Call call(List<Text> texts) {
        return new Call(texts, rowsMax(), dice.oneIn(2), dice.oneIn(15));
    }

    private int rowsMax() {
        return dice.oneIn(3) ? 1 + dice.below(3) : 0;
    }
}
