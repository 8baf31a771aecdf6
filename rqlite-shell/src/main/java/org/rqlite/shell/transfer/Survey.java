// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.Encodings;
import org.rqlite.shell.file.InputFile;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// The first reading of a file, which checks every row and finds the columns before anything is written (H7).
final class Survey {
    private static final Pattern JSON = Pattern.compile("\\s*+(\\[\\s*+)?\\{\\s*[\"'}]");

    private final InputFile file;
    private final Table table;
    private final ImportOptions options;
    private final Interrupt interrupt;
    private final Charset charset;
    private final Format format;
    private final List<Field> fields = new ArrayList<>();
    private final Map<String, Integer> positions = new LinkedHashMap<>(); // by column
    private final List<String> remarks = new ArrayList<>();
    private long count;
    private Line last = new Line(0, List.of());

    /// Detects the encoding and the format.
    Survey(InputFile file, Table table, ImportOptions options, Interrupt interrupt) throws IOException {
        this.file = file;
        this.table = table;
        this.options = options;
        this.interrupt = interrupt;
        var encoding = Encodings.of(file, options.encoding(), interrupt);
        CsvFormat.Source source = () -> Encodings.reader(file.open(), encoding);
        this.charset = encoding;
        var json = options.format().isEmpty()
                ? isJson(source, file)
                : options.format().equals("jsonl");
        var forCsv = options.delimiter() + options.nullText() + options.decimal();
        if (json
                && (!forCsv.isEmpty()
                        || options.headerLine() > 0
                        || !options.flags().isEmpty()))
            throw new ShellException(
                    "the file is JSON, which takes only --encoding and --from-line: leave the other options out, or add --format csv");
        this.format = json ? new JsonFormat() : CsvFormat.detect(source, options, table);
    }

    private static boolean isJson(CsvFormat.Source source, InputFile file) throws IOException {
        try (var text = source.open()) {
            var head = CharBuffer.allocate(1000);
            return file.name().toString().matches("(?i).*\\.(nd)?jsonl?")
                    || (text.read(head) > 0 && JSON.matcher(head.flip()).lookingAt());
        }
    }

    /// Reads all rows, and closes the stream.
    void check(InputStream bytes) throws IOException {
        read(bytes, line -> {
            addFields();
            count++;
            last = line;
            for (int i = 0; i < fields.size(); i++) {
                if (format instanceof CsvFormat)
                    fields.get(i).seeText(line.number(), line.value(i).text());
                else fields.get(i).seeTyped(line.value(i));
            }
        });
        addFields();
        if (format instanceof CsvFormat csv) {
            var proven =
                    fields.stream().flatMap(field -> field.evidence().stream()).collect(Collectors.toSet());
            for (var field : fields) {
                if (options.decimal().isEmpty()) field.decide(proven, csv.delimiter());
                else field.use(options.decimal().equals(".") ? Notation.POINT : Notation.COMMA);
            }
        }
        remarks.add(file.name() + ": " + charset + ", " + format.description() + ".");
        if (last.value(0).text().matches("(?i)(grand )?(totals?|sum):?"))
            remarks.add("Line " + last.number() + " seems to hold totals. It is imported like the other rows.");
        for (int i = 0; i < fields.size(); i++) place(i);
        if (positions.isEmpty()) throw new ShellException("the file has no rows");
    }

    private void addFields() {
        while (fields.size() < format.names().size()) {
            var name = name(fields.size());
            var declared = table.column(name).map(Table.Column::stored).orElse(Type.ANY);
            fields.add(new Field(name, options.has(ImportOptions.Flag.TEXT) ? Type.TEXT : declared));
        }
    }

    private String name(int position) {
        var name = format.names().get(position);
        return name.isEmpty() ? "column" + (position + 1) : name;
    }

    private void place(int position) {
        var name = name(position);
        if (format.names().get(position).isEmpty() && fields.get(position).type() == Type.EMPTY) return;
        if (table.generated().contains(Table.key(name))) {
            remarks.add("The values of " + name + " are skipped, because the column is generated.");
            return;
        }
        var column = table.column(name).map(Table.Column::name);
        if (table.exists() && column.isEmpty()) {
            throw new ShellException(
                    Failure.COMMAND,
                    "the table " + table.name() + " has no column " + Line.quoted(name) + ", only "
                            + String.join(", ", table.names()),
                    remarks.getFirst() + "\nRename the field or add the column."
                            + (format instanceof CsvFormat
                                    ? " If that line is no header, give --header-line N or --no-header."
                                    : ""));
        }
        if (positions.put(column.orElse(name), position) != null)
            throw new ShellException(
                    "two fields of the file stand for the column " + column.orElse(name) + ": rename one");
        fields.get(position).remark().ifPresent(remarks::add);
    }

    private void read(InputStream bytes, Consumer<Line> rows) throws IOException {
        try (bytes) {
            format.read(Encodings.reader(bytes, charset), line -> {
                interrupt.check();
                if (line.number() >= options.fromLine()) rows.accept(line);
            });
        }
    }

    /// The second reading: hands on each row with one value for each of the [#columns], and closes the stream.
    void convert(InputStream bytes, Consumer<Line> rows) throws IOException {
        read(bytes, line -> {
            var values = new ArrayList<Value>(positions.size());
            for (int i : positions.values())
                values.add(format instanceof CsvFormat ? fields.get(i).convert(line.value(i)) : line.value(i));
            rows.accept(new Line(line.number(), values));
        });
    }

    long count() {
        return count;
    }

    List<String> remarks() {
        return remarks;
    }

    List<String> columns() {
        return List.copyOf(positions.keySet());
    }

    /// The statement that makes a table for these rows.
    String definition() {
        var definition = new StringJoiner(", ", "CREATE TABLE " + Sql.name(table.name()) + " (", ")");
        positions.forEach((column, position) -> {
            var type = fields.get(position).type();
            definition.add(Sql.name(column) + (type == Type.ANY ? "" : " " + (type == Type.EMPTY ? Type.TEXT : type)));
        });
        return definition.toString();
    }
}
