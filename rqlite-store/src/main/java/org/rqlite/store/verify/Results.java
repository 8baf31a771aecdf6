// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.rqlite.api.Verification.Difference;
import org.rqlite.api.Verification.Report;
import org.rqlite.api.Verification.State;
import org.rqlite.store.apply.StatementText;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerException;
import org.rqlite.store.peer.Question;
import org.rqlite.store.wait.Polling;

/// The result of the last verification. Every member keeps it, so that it outlasts the leader that found it. Any
/// thread.
final class Results {
    private static final System.Logger LOG = System.getLogger(Results.class.getName());
    private static final int LEVEL = 4; // that knows the questions, and the states INCOMPLETE and DAMAGED
    private static final Duration QUESTION_MAX = Duration.ofSeconds(3);
    private static final int SHOWN_MAX = 10_000;

    private final Verifier.Parts parts;
    private volatile Optional<Report> last = Optional.empty(); // written under this object's monitor
    private Optional<String> leader = Optional.empty(); // the thread that looks only

    Results(Verifier.Parts parts) {
        this.parts = parts;
    }

    Optional<Report> last() {
        return last;
    }

    /// Records a result and tells all members. Blocks for a few seconds at most.
    void publish(Report report) {
        learn(report);
        if (allKnowLevel()) askAll(new Question.Ended(report));
    }

    /// Records, counts and logs a result.
    synchronized void learn(Report report) {
        var known = last.filter(before -> isSameFinding(before, report)).isPresent();
        last = Optional.of(report);
        if (known) return;
        parts.counters().ended(report.state());
        var level = switch (report.state()) {
            case EQUAL, RUNNING -> Level.INFO;
            case INCOMPLETE, BROKEN_OFF -> Level.WARNING;
            case DIFFERENT, UNDECIDED, DAMAGED -> Level.ERROR;
        };
        var text =
                "compared the databases of all members state=%s rows=%d bytes=%d seconds=%.1f silent=%s damaged=%s differences=%s"
                        .formatted(
                                report.state(),
                                report.rows(),
                                report.bytes(),
                                report.took().toMillis() / 1000.0,
                                report.silent(),
                                report.damaged(),
                                report.differences());
        LOG.log(level, StatementText.shown(text, SHOWN_MAX));
    }

    /// A damaged node reports itself, and the round in which it found the damage reports it again.
    private static boolean isSameFinding(Report before, Report next) {
        var sinceBefore = next.began().toEpochMilli() - before.began().toEpochMilli();
        if (before.state() != next.state()) return false;
        return sinceBefore == 0
                || (sinceBefore < 0
                        && next.state() == State.DAMAGED
                        && before.damaged().equals(next.damaged()));
    }

    /// Asks the others for a result that this node has missed, after its start and after each change of leader. Called
    /// often, by one thread.
    void look() {
        var now = parts.raft().leaderId();
        if (now.equals(leader) || !allKnowLevel()) return;
        leader = now;
        if (now.isEmpty()) return;
        var _ = Thread.ofVirtual()
                .name("verify-results")
                .start(() -> askAll(new Question.LastResult()).stream()
                        .max(Comparator.comparing(Results::end))
                        .ifPresent(this::learnIfLater));
    }

    private synchronized void learnIfLater(Report report) {
        if (last.isEmpty() || end(report).isAfter(end(last.get()))) learn(report);
    }

    private static Instant end(Report report) {
        return report.began().plus(report.took());
    }

    /// A report as another member can read it, which may run an earlier release.
    Report forMembers(Report report) {
        if (allKnowLevel()) return report;
        var state = switch (report.state()) {
            case INCOMPLETE, DAMAGED -> State.BROKEN_OFF;
            case RUNNING, EQUAL, DIFFERENT, UNDECIDED, BROKEN_OFF -> report.state();
        };
        return new Report(
                state,
                report.began(),
                report.took(),
                report.rows(),
                report.bytes(),
                report.silent(),
                report.differences());
    }

    /// The tables in which the last result says that a node differs, ready for the log.
    List<String> tablesOf(String node) {
        return last.stream()
                .flatMap(report -> report.differences().stream())
                .filter(difference -> difference.nodes().contains(node))
                .map(Difference::table)
                .distinct()
                .map(table -> '"' + StatementText.shown(table.isEmpty() ? "sqlite_schema" : table, SHOWN_MAX) + '"')
                .toList();
    }

    private boolean allKnowLevel() {
        return parts.raft()
                .applied()
                .record()
                .filter(record -> record.featureLevel() >= LEVEL)
                .isPresent();
    }

    /// Asks all other members at once.
    ///
    /// @return the reports among their answers
    private List<Report> askAll(Question question) {
        var reports = new CopyOnWriteArrayList<Report>();
        var asking = new ArrayList<Thread>();
        for (var member : parts.raft().applied().members()) {
            if (member.id().equals(parts.self().id())) continue;
            var address = parts.book().current(member).raftAddress();
            asking.add(Thread.ofVirtual().name("verify-ask").start(() -> {
                try {
                    var answer =
                            parts.client().ask(address, question, QUESTION_MAX).answer();
                    if (answer instanceof Answer.Verified(var report)) reports.add(report);
                } catch (PeerException e) { // it asks for the result when it is back
                    LOG.log(Level.DEBUG, () -> "no answer about a verification address=" + address, e);
                }
            }));
        }
        Polling.until(() -> asking.stream().noneMatch(Thread::isAlive), QUESTION_MAX);
        return reports;
    }
}
