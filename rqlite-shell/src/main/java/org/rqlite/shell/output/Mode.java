// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.Locale;
import java.util.Optional;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.RowSink;

/// The layouts of a result.
public enum Mode {
    BOX,
    COLUMN,
    CSV,
    JSON,
    LINE,
    MARKDOWN;

    public static Mode of(String word) {
        for (var mode : values()) if (mode.word().equals(word)) return mode;
        throw new ShellException(
                "invalid mode '" + word + "'. Use 'column', 'csv', 'json', 'line', 'markdown', or 'box'");
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Prints rows as they come. Empty for a table, whose widths depend on all rows.
    public Optional<RowSink> streaming(Screen screen, Output out) {
        return switch (this) {
            case CSV -> Optional.of(new CsvMode(out));
            case JSON -> Optional.of(new JsonMode(out, screen.input()));
            case LINE -> Optional.of(new LineMode(out));
            case BOX, COLUMN, MARKDOWN -> Optional.empty();
        };
    }

    public void print(Spool rows, Screen screen, Output out) {
        switch (this) {
            case BOX -> new BoxTable(out, rows).print(screen.width(out));
            case COLUMN -> PlainTable.column(out, screen.input(), rows);
            case MARKDOWN -> PlainTable.markdown(out, rows);
            case CSV, JSON, LINE -> rows.replay(streaming(screen, out).orElseThrow());
        }
    }
}
