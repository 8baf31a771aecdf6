// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.rqlite.shell.database.Answer;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.InputFile;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// Writes the rows of a file to a table, in batches that are each applied whole or not at all (H7).
public final class Import {
    private static final int BATCH_BYTES_MAX = 1 << 20;
    private static final int STATEMENT_VALUES_MAX = 500;
    private static final int VALUE_BYTES = 6;

    private final Database database;
    private final Screen screen;
    private final Interrupt interrupt;
    private final List<Line> batch = new ArrayList<>();
    private List<Sql> creation = List.of(); // goes with the first batch
    private String insert = "";
    private long batchBytes;
    private long imported;
    private long lastLine; // of the last row that was imported

    public Import(Database database, Screen screen, Interrupt interrupt) {
        this.database = database;
        this.screen = screen;
        this.interrupt = interrupt;
    }

    public void run(Path name, String table, ImportOptions options) {
        try (var file = InputFile.of(name, interrupt)) {
            load(file, Table.read(database, table), options);
        } catch (IOException e) {
            throw withAccount(ShellException.cannot("read " + name, e));
        } catch (ShellException e) {
            throw withAccount(e);
        }
    }

    private void load(InputFile file, Table table, ImportOptions options) throws IOException {
        Survey survey;
        try (var progress = screen.progress("Checking", file.size())) {
            survey = new Survey(file, table, options, interrupt);
            survey.check(progress.counting(file.open()));
        }
        survey.remarks().forEach(screen::report);
        if (!table.exists()) creation = List.of(new Sql(survey.definition()));
        insert = survey.columns().stream()
                .map(Sql::name)
                .collect(Collectors.joining(",", "INSERT INTO " + Sql.name(table.name()) + " (", ") VALUES "));
        try (var progress = screen.progress("Importing", file.size())) {
            survey.convert(progress.counting(file.open()), this::add);
            flush();
        }
        if (imported != survey.count()) throw new ShellException("the file has changed since it was checked");
        if (!table.exists()) screen.report(survey.definition());
        screen.report("Imported " + Export.rows(imported) + " into " + table.name() + ".");
    }

    private void add(Line line) {
        if (batchBytes >= BATCH_BYTES_MAX) flush();
        batch.add(line);
        for (var value : line.values()) batchBytes += VALUE_BYTES + value.text().length();
    }

    private void flush() {
        if (batch.isEmpty() && creation.isEmpty()) return;
        var answer = send(
                batch.isEmpty()
                        ? 1
                        : Math.max(
                                1,
                                STATEMENT_VALUES_MAX / batch.getFirst().values().size()));
        if (!answer.error().isEmpty()) answer = send(1); // the number of results tells the row
        if (!answer.error().isEmpty()) {
            int row = answer.results().size() - 1 - creation.size();
            throw row < 0 || row >= batch.size()
                    ? new ShellException(answer.error())
                    : batch.get(row).fault("is rejected: " + answer.error());
        }
        imported += batch.size();
        if (!batch.isEmpty()) lastLine = batch.getLast().number();
        creation = List.of();
        batch.clear();
        batchBytes = 0;
    }

    private Answer send(int rowsEach) {
        var statements = new ArrayList<>(creation);
        for (int from = 0; from < batch.size(); from += rowsEach)
            statements.add(statement(batch.subList(from, Math.min(batch.size(), from + rowsEach))));
        return database.atomically(statements);
    }

    private Sql statement(List<Line> lines) {
        var text = new StringBuilder(insert);
        var values = new ArrayList<Value>();
        for (var line : lines) {
            text.append(values.isEmpty() ? "(" : ",(");
            for (var value : line.values()) {
                // rqlite's form would bind this text as a BLOB
                var mistakable = value instanceof Value.Text
                        && value.text().stripLeading().regionMatches(true, 0, "x'", 0, 2);
                text.append(mistakable ? "CAST(? AS TEXT)," : "?,");
                values.add(mistakable ? Value.Blob.of(value.text().getBytes(UTF_8)) : value);
            }
            text.setCharAt(text.length() - 1, ')');
        }
        return new Sql(text.toString(), values);
    }

    private ShellException withAccount(ShellException failure) {
        var done = "Imported " + Export.rows(imported) + (imported == 0 ? "" : ", up to the one in line " + lastLine);
        if (failure.failure() == Failure.UNKNOWN && !batch.isEmpty()) {
            return failure.withHint(done + ". Of the next " + Export.rows(batch.size()) + ", in lines "
                    + batch.getFirst().number() + " to " + batch.getLast().number() + ", all or none were imported.");
        }
        if (imported == 0 || database.isAborted()) return failure.withHint("Nothing was imported.");
        var sharesLine = !batch.isEmpty() && batch.getFirst().number() == lastLine;
        return failure.withHint(done + ", and no later row."
                + (sharesLine ? "" : " To import the rest, add --from-line " + (lastLine + 1) + "."));
    }
}
