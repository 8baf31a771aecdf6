// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.rqlite.shell.file.Encodings;
import org.rqlite.shell.value.Value;

/// How the fields of a file are set apart.
///
/// @param spaced whether blanks around the fields are only layout
record Dialect(char delimiter, boolean spaced, ImportOptions options) {
    String name() {
        return switch (delimiter) {
            case ',' -> "commas";
            case ';' -> "semicolons";
            case '\t' -> "tabs";
            default -> "'" + delimiter + "'";
        };
    }

    /// Hands on records until the taker returns false.
    ///
    /// @param first the number of the first line that is parsed
    void read(BufferedReader text, long first, Predicate<Line> taker) throws IOException {
        for (long line = 1; line < first; line++) if (text.readLine() == null) return;
        var fields = new Fields(first - 1);
        var csv = CsvReader.builder()
                .fieldSeparator(delimiter)
                .quoteCharacter(options.has(ImportOptions.Flag.NO_QUOTES) ? Encodings.MALFORMED : '"')
                .commentCharacter('\0') // unused, but it must differ from the delimiter
                .trimWhitespacesAroundQuotes(spaced)
                .allowUnclosedQuote(false)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .build(fields, text);
        try {
            for (var line : csv) if (!taker.test(line)) return;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } catch (CsvParseException e) {
            var reason = Objects.requireNonNullElse(e.getCause(), e).toString();
            if (reason.contains("buffer size"))
                throw fields.buildRecord()
                        .fault("has a field of more than 16 million characters: look for a quote that is not closed");
            throw fields.buildRecord()
                    .fault(
                            (reason.contains("Unclosed")
                                            ? "opens a quote that is never closed"
                                            : "has text after a closing quote")
                                    + ": write a quote within a field as \"\", or add --no-quotes if quotes are ordinary characters");
        }
    }

    private final class Fields extends AbstractBaseCsvCallbackHandler<Line> {
        private final long skipped;
        private List<Value> values = new ArrayList<>();

        Fields(long skipped) {
            this.skipped = skipped;
        }

        @Override
        protected void handleBegin(long line) {
            values = new ArrayList<>();
        }

        @Override
        protected void handleField(int position, char[] buffer, int offset, int length, boolean quoted) {
            if (values.size() > Format.COLUMNS_MAX || (position >= Format.COLUMNS_MAX && length == 0)) return;
            var text = new String(buffer, offset, length);
            if (spaced && !quoted) text = text.strip();
            values.add(!quoted && text.equals(options.nullText()) ? Value.NULL : new Value.Text(text));
        }

        @Override
        protected Line buildRecord() {
            return new Line(skipped + getStartingLineNumber(), values);
        }
    }
}
