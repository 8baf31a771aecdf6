// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Value;

/// CSV or TSV, with its delimiter and its header detected.
final class CsvFormat implements Format {
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"])\"?");
    private static final Pattern DATUM = Pattern.compile("[-+]?\\d[\\d.,:/ TZ+-]*");

    private final Dialect dialect;
    private final Line header; // without one, the first row
    private final List<String> names;
    private final long titles;
    private long emptyRows;

    /// Opens the text of a file anew.
    interface Source {
        BufferedReader open() throws IOException;
    }

    private CsvFormat(Dialect dialect, Line header, List<String> names, long titles) {
        this.dialect = dialect;
        this.header = header;
        this.names = names;
        this.titles = titles;
    }

    static CsvFormat detect(Source source, ImportOptions options, Table table) throws IOException {
        var sample = choose(samples(source, options), table);
        if (options.has(ImportOptions.Flag.NO_HEADER)) return withoutHeader(sample, table);
        var known = options.headerLine() > 0 ? Optional.of(sample.lines().getFirst()) : sample.headerOf(table);
        var header = known.orElseGet(sample::header);
        var names = header.values().stream().map(value -> value.text().strip()).toList();
        if (names.size() > COLUMNS_MAX) throw header.fault("has more than " + COLUMNS_MAX + " fields: split the file");
        var keys = new HashSet<String>();
        for (var name : names) {
            if (known.isEmpty() && DATUM.matcher(name).matches()) {
                throw header.fault("may be a header or a row, because it has the field " + Line.quoted(name)
                        + ": give the line of the header with --header-line N, or add --no-header");
            }
            if (!name.isEmpty() && !keys.add(Table.key(name)))
                throw header.fault("names the column " + Line.quoted(name)
                        + " twice: rename one, or add --no-header if it is a row");
        }
        var dialect = sample.dialect();
        var spaced = names.size() > 1
                && dialect.delimiter() != '\t'
                && header.values().stream()
                        .skip(1)
                        .allMatch(value -> value.text().startsWith(" "));
        if (spaced) {
            dialect = new Dialect(dialect.delimiter(), true, options);
            var again = Sample.of(dialect, source.open(), header.number());
            names = choose(List.of(again), table).lines().getFirst().values().stream()
                    .map(value -> value.text().strip())
                    .toList();
        }
        return new CsvFormat(dialect, header, names, sample.lines().indexOf(header));
    }

    private static CsvFormat withoutHeader(Sample sample, Table table) {
        var names = table.exists()
                ? table.names()
                : IntStream.rangeClosed(1, Math.min(COLUMNS_MAX, sample.width()))
                        .mapToObj(n -> "column" + n)
                        .toList();
        return new CsvFormat(sample.dialect(), sample.lines().getFirst(), names, 0);
    }

    private static List<Sample> samples(Source source, ImportOptions options) throws IOException {
        var delimiters = options.format().equals("tsv") ? "\t" : ",;\t|";
        long first = 1;
        try (var text = source.open()) {
            var declared = DECLARED.matcher(String.valueOf(text.readLine())); // as Excel understands it
            if (declared.matches()) {
                delimiters = declared.group(1);
                first = 2;
            }
        }
        if (!options.delimiter().isEmpty()) delimiters = options.delimiter();
        first = Math.max(first, options.has(ImportOptions.Flag.NO_HEADER) ? options.fromLine() : options.headerLine());
        var samples = new ArrayList<Sample>();
        for (int i = 0; i < delimiters.length(); i++)
            samples.add(Sample.of(new Dialect(delimiters.charAt(i), false, options), source.open(), first));
        return samples;
    }

    private static Sample choose(List<Sample> samples, Table table) {
        var named = samples.stream()
                .filter(sample -> sample.headerOf(table).isPresent())
                .toList();
        var ranked = (named.isEmpty() ? samples : named)
                .stream()
                        .filter(sample -> !sample.lines().isEmpty())
                        .sorted(Comparator.comparingLong(Sample::score).reversed())
                        .toList();
        if (ranked.isEmpty()) throw samples.getFirst().fault().orElse(new ShellException("the file has no rows"));
        var best = ranked.getFirst();
        if (ranked.size() > 1
                && best.score() > 0
                && best.score() == ranked.get(1).score()) {
            throw best.header()
                    .fault("can be split at " + best.dialect().name() + " or at "
                            + ranked.get(1).dialect().name() + ": choose with --delimiter");
        }
        return best;
    }

    char delimiter() {
        return dialect.delimiter();
    }

    private boolean hasHeader() {
        return !dialect.options().has(ImportOptions.Flag.NO_HEADER);
    }

    @Override
    public void read(BufferedReader text, Consumer<Line> rows) throws IOException {
        emptyRows = 0;
        dialect.read(text, header.number(), line -> {
            if (line.number() < dialect.options().fromLine() || (hasHeader() && line.number() == header.number()))
                return true;
            if (isEmpty(line)) emptyRows++;
            else rows.accept(checked(line));
            return true;
        });
    }

    private boolean isEmpty(Line line) {
        if (line.values().size() == 1 && line.value(0).text().equals("\032")) return true; // ends a file of DOS
        if (line.filled() > 0) return false;
        // an explicit NULL, and "" in the only column, are values
        if (!dialect.options().nullText().isEmpty()) return !line.values().contains(Value.NULL);
        return names.size() > 1 || !line.value(0).equals(new Value.Text(""));
    }

    private Line checked(Line line) {
        int size = line.values().size();
        for (int i = names.size(); i < size; i++) {
            if (!line.value(i).text().isBlank())
                throw miscounted(
                        line,
                        "put quotes around values that contain " + dialect.name()
                                + ", or give --delimiter or --header-line");
        }
        for (int i = size; i < names.size() && !dialect.options().has(ImportOptions.Flag.PAD); i++) {
            if (!names.get(i).isEmpty())
                throw miscounted(line, "correct or remove the line, or add --pad to fill it with NULL");
        }
        if (hasHeader() && size > 1 && line.values().equals(header.values()))
            throw line.fault("repeats the header: remove it");
        return line;
    }

    private ShellException miscounted(Line line, String cure) {
        int size = line.values().size();
        var expected = hasHeader() ? "the header in line " + header.number() : "the table";
        return line.fault("has " + size + (size == 1 ? " field" : " fields") + ", but " + expected + " has "
                + names.size() + ": " + cure);
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public String description() {
        return (names.size() > 1 ? "separated by " + dialect.name() : "one column")
                + (hasHeader() ? ", header in line " + header.number() : ", no header")
                + (titles > 0 ? ", the text above it skipped" : "")
                + (emptyRows > 0
                        ? ", " + emptyRows + (emptyRows == 1 ? " empty row" : " empty rows") + " skipped"
                        : "");
    }
}
