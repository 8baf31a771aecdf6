// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.util.List;
import java.util.Optional;
import org.rqlite.shell.sql.Splitter;

/// Cuts lines into what is run: statements up to their semicolons, and the commands on lines between them.
public final class Entries {
    private final Splitter splitter = new Splitter();
    private long number;

    /// A statement or a command, with the number of the line on which it begins.
    public record Entry(long line, String text) {}

    /// Whether a text ends where a statement or a command ends.
    public static boolean isComplete(String text) {
        var entries = new Entries();
        text.lines().forEach(entries::add);
        return entries.rest().isEmpty();
    }

    /// Takes a line, and returns the entries that it completes.
    List<Entry> add(String line) {
        number++;
        if (splitter.isEmpty() && Command.isMeant(line)) return List.of(new Entry(number, line.strip()));
        return splitter.add(line).stream().map(this::entry).toList();
    }

    /// The last statement, if it has no semicolon.
    Optional<Entry> rest() {
        return splitter.rest().map(this::entry);
    }

    private Entry entry(String statement) {
        return new Entry(number - statement.chars().filter(c -> c == '\n').count(), statement);
    }
}
