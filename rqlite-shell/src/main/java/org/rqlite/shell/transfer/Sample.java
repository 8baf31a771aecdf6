// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Value;

/// The first records of a file as one dialect reads them, which tell whether it is the right one.
///
/// @param lines without the empty ones
/// @param width the most frequent number of fields
/// @param fault why the reading ended early
record Sample(Dialect dialect, List<Line> lines, int width, Optional<ShellException> fault) {
    private static final int LINES_MAX = 200;
    private static final int CHARACTERS_MAX = 4 << 20;

    static Sample of(Dialect dialect, BufferedReader text, long first) throws IOException {
        var lines = new ArrayList<Line>();
        var characters = new AtomicLong();
        Optional<ShellException> fault = Optional.empty();
        try (text) {
            dialect.read(text, first, line -> {
                if (line.filled() > 0) lines.add(line);
                line.values().forEach(value -> characters.addAndGet(value.text().length()));
                return lines.size() < LINES_MAX && characters.get() < CHARACTERS_MAX;
            });
        } catch (ShellException e) {
            fault = Optional.of(e);
        }
        var counts = new TreeMap<Integer, Integer>(Comparator.reverseOrder());
        // titles may outnumber the rows of a short file
        var titled = !lines.isEmpty() && lines.getLast().values().size() > 1;
        var body = lines.stream()
                .dropWhile(line -> titled && line.values().size() == 1)
                .toList();
        for (var line : body.size() > 1 ? body : lines)
            counts.merge(line.values().size(), 1, Integer::sum);
        int width = counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0);
        return new Sample(dialect, lines, width, fault);
    }

    /// How many records agree on several fields.
    long score() {
        return width < 2 ? 0 : usual().count();
    }

    private Stream<Line> usual() {
        return lines.stream().filter(line -> line.values().size() == width);
    }

    /// The first record that names only columns of the table, and more than half of those in the file.
    Optional<Line> headerOf(Table table) {
        return lines.stream()
                .filter(line -> line.filled() * 2 > used())
                .findFirst()
                .filter(line -> line.values().stream()
                        .map(Value::text)
                        .allMatch(name -> name.isBlank() || table.column(name).isPresent()));
    }

    /// The first record that is no title.
    Line header() {
        for (int i = 0; i < lines.size() - 1; i++) if (!isTitle(lines.get(i), lines.get(i + 1))) return lines.get(i);
        return lines.getLast();
    }

    private boolean isTitle(Line line, Line next) {
        var first = line.value(0).text();
        if (first.isEmpty() && line.filled() == used() - 1) return false; // a column of row numbers has no name
        if (line.filled() * 2 <= used()) return true;
        var standsApart = first.startsWith("#") || first.strip().endsWith(":") || next.number() > line.number() + 1;
        return standsApart && (line.values().size() != width || line.filled() < used());
    }

    private int used() {
        return usual().mapToInt(Line::filled).max().orElse(0);
    }
}
