// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rqlite.api.text.GoDuration;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.database.Settings;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.output.Mode;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.sql.Splitter;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// Carries out one statement or command.
final class Interpreter {
    private final Shell shell;
    private final Parts parts;
    private final Screen screen;
    private final Interrupt interrupt;
    private final Settings settings;
    private final Database database;
    private final Results results;
    private final ClusterCommands cluster;
    private final BackupCommands backups;
    private final TransferCommands transfers;
    private String watchable = ""; // the last entry that changes nothing

    record Parts(
            Client client, Screen screen, Interrupt interrupt, Settings settings, Database database, Results results) {}

    Interpreter(Shell shell, Parts parts) {
        this.shell = shell;
        this.parts = parts;
        screen = parts.screen();
        interrupt = parts.interrupt();
        settings = parts.settings();
        database = parts.database();
        results = parts.results();
        cluster = new ClusterCommands(parts.client(), screen, results);
        backups = new BackupCommands(parts.client(), screen, database, interrupt);
        transfers = new TransferCommands(database, screen, interrupt);
    }

    void run(String entry) {
        if (!Command.isMeant(entry) || (screen.isPiped() && Command.of(entry).isEmpty())) {
            statements(entry);
            return;
        }
        var command = Command.require(entry);
        var habit = !screen.isPiped() && command != Command.IMPORT && command != Command.EXPORT;
        var arguments = new Words(habit ? entry.replaceFirst(";$", "") : entry);
        arguments.next();
        if (!screen.isPiped()
                && command.arguments().isEmpty()
                && !arguments.rest().isEmpty()) throw new ShellException(command.word() + " takes no argument");
        if (EnumSet.of(Command.NODES, Command.RUNNING, Command.STATUS, Command.EXPVAR, Command.LEADER, Command.TABLES)
                .contains(command)) watchable = entry;
        command(command, arguments);
    }

    private void command(Command command, Words arguments) {
        switch (command) {
            case BAIL, BLOBARRAY, FORCEWRITES, PAGER, TIMER, CONSISTENCY, MODE -> set(command, arguments.last());
            case CHANGES -> changes(arguments);
            case SHOW -> show();
            case OUTPUT -> results.redirect(arguments.last());
            case TABLES -> schema("SELECT name FROM sqlite_master WHERE type = 'table' %s ORDER BY name", arguments);
            case INDEXES -> schema("SELECT sql FROM sqlite_master WHERE type = 'index' %s", arguments);
            case SCHEMA -> schema("SELECT sql FROM sqlite_master WHERE sql IS NOT NULL %s ORDER BY rowid", arguments);
            case READ -> shell.runFile(arguments.required("an input file to read from"));
            case WATCH -> watch(arguments);
            case HELP -> help(arguments.last());
            case EXIT, QUIT -> shell.quit();
            case IMPORT -> transfers.importFile(arguments);
            case EXPORT -> transfers.exportFile(arguments);
            case BACKUP -> backups.backup(arguments);
            case DUMP -> backups.dump(arguments);
            case RESTORE -> backups.restore(arguments);
            case BOOT -> backups.boot(arguments);
            case STATUS -> cluster.tree("status", arguments.next());
            case EXPVAR -> cluster.tree("debug/vars", arguments.next());
            case EXTENSIONS -> cluster.extensions();
            case LEADER -> cluster.leader();
            case NODES -> cluster.nodes(arguments.last());
            case READY -> {
                if (!cluster.ready()) shell.fail(Failure.COMMAND);
            }
            case RUNNING -> cluster.running();
            case CANCEL -> cluster.cancel(arguments.required("the id of a request, as .running shows it"));
            case VERIFY -> cluster.verify();
            case REAP -> cluster.reap();
            case SNAPSHOT -> cluster.snapshot(arguments.last());
            case STEPDOWN -> cluster.stepDown(arguments.last());
            case REMOVE -> cluster.remove(arguments.required("the id of the node to remove"));
            case SYSDUMP -> cluster.sysdump(arguments);
        }
    }

    /// A piped line goes to the node as one text, unless it begins or ends a transaction of several lines.
    private void statements(String text) {
        var whole = new Sql(text);
        if (whole.onlyReads()) watchable = text;
        var parts = Splitter.split(text).stream().map(Sql::new).toList();
        var controls = parts.stream()
                .map(Sql::control)
                .filter(control -> control != Sql.Control.NONE)
                .toList();
        var spans = !controls.isEmpty()
                && (database.isInTransaction() || controls.getLast().begins());
        var form = screen.isPiped() ? Database.Form.RQLITE : Database.Form.EXACT;
        for (var sql : spans ? parts : List.of(whole)) {
            var answer = results.show(sql, sink -> database.run(sql, form, sink));
            if (answer.last().member("columns").isNull()) results.summarize(sql, answer, database.lastInsertId());
        }
    }

    private void schema(String template, Words arguments) {
        var pattern = screen.isPiped() ? "" : arguments.last();
        var query = new Sql(
                template.replace("%s", "AND tbl_name LIKE ?"),
                List.of(new Value.Text(pattern.isEmpty() ? "%" : pattern)));
        if (results.mode() == Mode.BOX && template.startsWith("SELECT sql")) {
            var definitions = database.rows(query).stream()
                    .map(List::getFirst)
                    .filter(sql -> !sql.isNull())
                    .toList();
            results.write(out -> definitions.forEach(sql -> out.line(sql.text() + ";")));
        } else {
            results.show(query, sink -> database.query(query, sink));
        }
    }

    private void changes(Words arguments) {
        if (!arguments.rest().matches("(?i)follow(\\s.*)?")) {
            set(Command.CHANGES, arguments.last());
            return;
        }
        arguments.next();
        new FollowCommand(parts, arguments).run();
    }

    private void set(Command command, String value) {
        if (value.isEmpty()) screen.out().line(setting(command));
        else if (command == Command.MODE) results.mode(Mode.of(value));
        else if (command == Command.CONSISTENCY) settings.consistency(value);
        else settings.turn(Settings.Switch.valueOf(command.name()), value);
    }

    private String setting(Command command) {
        if (command == Command.MODE) return results.mode().word();
        if (command == Command.OUTPUT) return results.outputName();
        return command == Command.CONSISTENCY
                ? settings.consistency()
                : settings.position(Settings.Switch.valueOf(command.name()));
    }

    private void show() {
        var shown = EnumSet.of(
                Command.BLOBARRAY,
                Command.CHANGES,
                Command.CONSISTENCY,
                Command.FORCEWRITES,
                Command.MODE,
                Command.OUTPUT,
                Command.TIMER);
        if (!screen.isPiped()) shown.addAll(List.of(Command.BAIL, Command.PAGER));
        for (var command : shown) screen.out().line("  " + command.word().substring(1) + ": " + setting(command));
    }

    private void help(String topic) {
        if (topic.isEmpty()) {
            results.page(out -> Stream.of(Command.values()).map(Command::help).forEach(out::line));
            return;
        }
        var command = Command.require(topic);
        screen.out()
                .line(TransferCommands.syntax(command)
                        .map(Syntax::help)
                        .orElse(command.help())
                        .stripTrailing());
    }

    private void watch(Words arguments) {
        var seconds = arguments.next();
        var interval = GoDuration.parse(seconds)
                .or(() -> GoDuration.parse(seconds + "s"))
                .filter(Duration::isPositive)
                .orElseThrow(() -> new ShellException("please specify the seconds between two runs, as in .watch 2"));
        var entry = arguments.rest().isEmpty() ? watchable : arguments.rest();
        if (entry.isEmpty()) throw new ShellException("there is no query to repeat: name one, as in .watch 2 .nodes");
        var pager = settings.position(Settings.Switch.PAGER);
        settings.turn(Settings.Switch.PAGER, "off");
        try {
            while (!interrupt.isRaised() && !shell.isStopped()) {
                screen.clear();
                var title = String.format(
                        Locale.ROOT,
                        "%tT, every %s until Ctrl-C: %s",
                        LocalTime.now(ZoneId.systemDefault()),
                        GoDuration.format(interval),
                        entry);
                if (screen.out().isTerminal())
                    screen.out().styled(Output.Style.FAINT, title).line("");
                run(entry);
                results.out().flush();
                screen.out().flush();
                interrupt.pause(interval);
            }
        } finally {
            settings.turn(Settings.Switch.PAGER, pager);
        }
    }
}
