// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rqlite.shell.database.Answer;
import org.rqlite.shell.database.Settings;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.output.Mode;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.output.Spool;
import org.rqlite.shell.output.Trees;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.transfer.Export;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// Shows results in the chosen mode, at the chosen place.
final class Results {
    private final Screen screen;
    private final Settings settings;
    private final Interrupt interrupt;
    private Mode mode;
    private Output out;
    private String outputName = "stdout";

    Results(Screen screen, Settings settings, Interrupt interrupt) {
        this.screen = screen;
        this.settings = settings;
        this.interrupt = interrupt;
        this.mode = screen.isPiped() ? Mode.COLUMN : Mode.BOX;
        this.out = screen.out();
    }

    Mode mode() {
        return mode;
    }

    void mode(Mode chosen) {
        mode = chosen;
    }

    Output out() {
        return out;
    }

    String outputName() {
        return outputName;
    }

    void redirect(String name) {
        var old = out;
        var standard = name.isEmpty() || name.equals("stdout");
        try {
            out = standard ? screen.out() : new Output(Files.newOutputStream(Words.path(name)), Output.Device.FILE);
        } catch (IOException e) {
            throw ShellException.cannot("write " + name, e);
        }
        outputName = standard ? "stdout" : name;
        if (!old.equals(screen.out())) old.close();
    }

    /// Runs a statement, and shows its rows if it has columns.
    Answer show(Sql sql, Function<RowSink, Answer> run) {
        // A node does not wait for a person who reads in a pager.
        var direct =
                mode.streaming(screen, out).filter(_ -> !out.isTerminal() || screen.input() != Screen.Input.TERMINAL);
        try (var spool = new Spool(interrupt)) {
            var answer = run.apply(withBlobsAsChosen(direct.orElse(spool)));
            if (answer.last().member("columns").isNull()) return answer;
            if (direct.isPresent()) direct.get().end();
            else if (mode == Mode.BOX
                    && spool.columns().size() == 4
                    && sql.opening(3).equals("EXPLAIN QUERY PLAN")) write(target -> Trees.plan(target, spool));
            else print(spool);
            if (settings.isOn(Settings.Switch.TIMER)) report("Run Time: " + seconds(answer) + " seconds");
            return answer;
        }
    }

    private RowSink withBlobsAsChosen(RowSink sink) {
        if (!settings.isOn(Settings.Switch.BLOBARRAY)) return sink;
        return new RowSink() {
            @Override
            public void begin(List<String> columns) {
                sink.begin(columns);
            }

            @Override
            public void row(List<Value> row) {
                sink.row(row.stream()
                        .map(value -> value instanceof Value.Blob blob ? blob.numbers() : value)
                        .toList());
            }
        };
    }

    /// Shows what a statement without columns has done.
    void summarize(Sql sql, Answer answer, long lastInsertId) {
        long count = answer.last().member("rows_affected").whole();
        var verb = sql.opening(1);
        var counts = screen.isPiped()
                || Set.of("INSERT", "UPDATE", "DELETE", "REPLACE", "WITH").contains(verb);
        var timed = settings.isOn(Settings.Switch.TIMER);
        if (!counts && !timed && screen.input() == Screen.Input.SCRIPT) return;
        var rows = screen.isPiped() && count == 0 ? "0 row" : Export.rows(count);
        report((counts ? rows + " affected" : "OK") + (timed ? " (" + seconds(answer) + " sec)" : ""));
        if (counts && settings.isOn(Settings.Switch.CHANGES)) report("last insert ID: " + lastInsertId);
    }

    void table(List<String> columns, List<List<Value>> rows) {
        try (var spool = new Spool(interrupt)) {
            spool.begin(columns);
            rows.forEach(spool::row);
            print(spool);
        }
    }

    private void print(Spool rows) {
        write(target -> {
            mode.print(rows, screen, target);
            if (mode == Mode.BOX && target.isTerminal())
                target.styled(Output.Style.FAINT, Export.rows(rows.count())).line("");
        });
    }

    /// Writes where results go.
    void write(Consumer<Output> writing) {
        if (out.equals(screen.out())) page(writing);
        else writing.accept(out);
    }

    /// Writes to standard output.
    void page(Consumer<Output> writing) {
        if (settings.isOn(Settings.Switch.PAGER)) screen.page(writing);
        else writing.accept(screen.out());
    }

    private void report(String text) {
        if (screen.isPiped()) out.line(text);
        else screen.report(text);
    }

    private static String seconds(Answer answer) {
        return String.format(
                Locale.ROOT,
                "%f",
                Double.parseDouble(answer.last().member("time").textOr("0")));
    }
}
