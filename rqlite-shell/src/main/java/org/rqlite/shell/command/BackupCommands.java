// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.io.IOException;
import java.util.List;
import org.rqlite.shell.database.Answer;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.InputFile;
import org.rqlite.shell.file.WholeFile;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.http.Response;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// The commands that stream a whole database to a file or from one.
final class BackupCommands {
    private static final String DATABASE = "SQLite format";

    private final Client client;
    private final Screen screen;
    private final Database database;
    private final Interrupt interrupt;

    BackupCommands(Client client, Screen screen, Database database, Interrupt interrupt) {
        this.client = client;
        this.screen = screen;
        this.database = database;
        this.interrupt = interrupt;
    }

    void backup(Words arguments) {
        download("db/backup", arguments.required("an output file for the backup"), DATABASE);
        screen.report("backup file written successfully");
    }

    void dump(Words arguments) {
        var file = arguments.next();
        if (file.isEmpty()) throw new ShellException("please specify an output file for the SQL text");
        var tables = arguments.last().replaceAll("\\s*,\\s*", ",");
        // a node passes over a name that it does not know
        if (!tables.isEmpty() && !screen.isPiped() && !client.refusesUser()) {
            var known = database.rows(new Sql("SELECT name FROM sqlite_master WHERE type = 'table'"));
            for (var table : tables.split(",", -1)) {
                if (!known.contains(List.of(new Value.Text(table))))
                    throw new ShellException("no such table: " + table + "; spell it as .tables does");
            }
        }
        download("db/backup?fmt=sql" + (tables.isEmpty() ? "" : "&tables=" + Request.encoded(tables)), file, "PRAGMA");
        screen.report("SQL text file written successfully");
    }

    private void download(String target, String file, String beginning) {
        WholeFile.write(Words.path(file), out -> {
            try (var response = client.send(Request.get(target).untimed()).successful();
                    var progress = screen.progress("Saving", response.size())) {
                if (!response.message().startsWith(beginning))
                    throw new ShellException("the answer is not a backup: " + response.message());
                progress.counting(response).transferTo(out);
            } catch (ShellException e) {
                throw e.withHint(file + " was not written.");
            }
        });
    }

    void restore(Words arguments) {
        var answer = upload("db/load", arguments.required("an input file to restore from"))
                .json();
        var results = answer.member("results").items();
        if (!answer.member("error").isNull())
            throw new ShellException(answer.member("error").text());
        var result = new Answer(answer, results).successful().last();
        if (!result.isNull() && screen.isPiped()) {
            screen.report("last inserted ID: " + result.member("last_insert_id").whole());
            screen.report("rows affected: " + result.member("rows_affected").whole());
        }
        screen.report("Database restored successfully.");
    }

    void boot(Words arguments) {
        try (var response = upload("boot", arguments.required("an input file to boot with"))) {
            if (response.status() != 200)
                throw new ShellException(
                        "boot failed, status code: " + response.statusLine() + ", " + response.message());
        }
        screen.report("Node booted successfully.");
    }

    private Response upload(String target, String name) {
        if (database.isInTransaction())
            throw new ShellException("a load cannot be part of a transaction: enter COMMIT or ROLLBACK first");
        try (var file = InputFile.of(Words.path(name), interrupt);
                var progress = screen.progress("Loading", file.size())) {
            var binary = file.head(DATABASE.length()).equals(DATABASE);
            if (!binary && target.equals("boot")) throw new ShellException(name + " is not a valid SQLite file");
            if (file.size() == 0) throw new ShellException(name + " is empty");
            var body = new Request.Body(
                    binary ? "application/octet-stream" : "text/plain",
                    file.size(),
                    () -> progress.counting(file.open()));
            return client.send(new Request(Request.Kind.ACTION, "POST", target, body, false));
        } catch (IOException e) {
            throw ShellException.cannot("read " + name, e);
        }
    }
}
