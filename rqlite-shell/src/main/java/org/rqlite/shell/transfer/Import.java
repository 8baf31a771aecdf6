// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rqlite.shell.database.Answer;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.InputFile;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// Writes the rows of a file to a table, in batches that are each applied whole or not at all (H7). The next batch
/// is read while a node writes the current one.
public final class Import {
    private static final int BATCH_BYTES_MAX = 1 << 20;
    private static final int STATEMENT_VALUES_MAX = 500;
    private static final int VALUE_BYTES = 6;
    private static final int BATCHES_PER_COLLECTION = 16;

    private final Database database;
    private final Screen screen;
    private final Interrupt interrupt;
    private final List<Line> next = new ArrayList<>();
    private String insert = "";
    private long nextBytes;
    private long batches;
    private CompletableFuture<Void> writing = CompletableFuture.allOf();

    // While a batch is being written, the database and these fields belong to its thread.
    private List<Line> batch = List.of();
    private List<Sql> creation = List.of(); // goes with the first batch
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
            try {
                survey.convert(progress.counting(file.open()), this::add);
                startBatch();
            } finally {
                awaitBatch();
            }
        }
        if (imported != survey.count()) throw new ShellException("the file has changed since it was checked");
        if (!table.exists()) screen.report(survey.definition());
        screen.report("Imported " + Export.rows(imported) + " into " + table.name() + ".");
    }

    private void add(Line line) {
        if (nextBytes >= BATCH_BYTES_MAX) startBatch();
        next.add(line);
        for (var value : line.values()) nextBytes += VALUE_BYTES + value.text().length();
    }

    private void startBatch() {
        int width = next.isEmpty() ? 1 : next.getFirst().values().size();
        var statements = statements(next, Math.max(1, STATEMENT_VALUES_MAX / width));
        awaitBatch();
        batch = List.copyOf(next);
        next.clear();
        nextBytes = 0;
        // Batches outlive young collections, and the JVM would rather grow its heap than collect them.
        batches++;
        if (batches % BATCHES_PER_COLLECTION == 0) System.gc();
        writing = CompletableFuture.runAsync(() -> write(statements), Thread::startVirtualThread);
    }

    private void awaitBatch() {
        try {
            writing.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw e.getCause() instanceof ShellException failure ? failure : e;
        }
    }

    private void write(List<Sql> statements) {
        if (batch.isEmpty() && creation.isEmpty()) return;
        var answer = send(statements);
        if (!answer.error().isEmpty()) answer = send(statements(batch, 1)); // the number of results tells the row
        if (!answer.error().isEmpty()) {
            int row = answer.results().size() - 1 - creation.size();
            if (row < 0 || row >= batch.size()) throw new ShellException(answer.error());
            throw batch.get(row).fault("is rejected: " + answer.error());
        }
        imported += batch.size();
        if (!batch.isEmpty()) lastLine = batch.getLast().number();
        creation = List.of();
        batch = List.of();
    }

    private Answer send(List<Sql> inserts) {
        return database.atomically(
                Stream.concat(creation.stream(), inserts.stream()).toList());
    }

    private List<Sql> statements(List<Line> lines, int rowsEach) {
        var statements = new ArrayList<Sql>();
        for (int from = 0; from < lines.size(); from += rowsEach)
            statements.add(statement(lines.subList(from, Math.min(lines.size(), from + rowsEach))));
        return statements;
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
        var sharesLine = Stream.concat(batch.stream(), next.stream()).anyMatch(line -> line.number() == lastLine);
        return failure.withHint(done + ", and no later row."
                + (sharesLine ? "" : " To import the rest, add --from-line " + (lastLine + 1) + "."));
    }
}
