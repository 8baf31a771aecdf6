// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// Writes rows so that [Import] reads the same values.
public abstract sealed class Export implements RowSink {
    private long count;

    /// Who reads a file of CSV.
    public enum Audience {
        PROGRAM,
        /// Gets a byte order mark, CRLF, and an apostrophe before each text that it would take for a formula.
        SPREADSHEET
    }

    public static Export jsonLines(Output out) {
        return new JsonLines(out);
    }

    /// Writes a header, and then the rows.
    ///
    /// @param nullText stands for NULL; a text that equals it is in quotes
    public static Export csv(Output out, char delimiter, String nullText, Audience audience) {
        if (audience == Audience.SPREADSHEET) out.text(Character.toString(0xfeff));
        return new Csv(out, delimiter, nullText, audience);
    }

    /// Such as `1 row` and `2 rows`.
    public static String rows(long count) {
        return count + (count == 1 ? " row" : " rows");
    }

    public long count() {
        return count;
    }

    @Override
    public final void row(List<Value> row) {
        write(row);
        count++;
    }

    abstract void write(List<Value> row);

    private static final class JsonLines extends Export {
        private final Output out;
        private List<String> keys = List.of();

        JsonLines(Output out) {
            this.out = out;
        }

        @Override
        public void begin(List<String> columns) {
            keys = Json.distinct(columns).stream().map(Json::quoted).toList();
        }

        @Override
        void write(List<Value> row) {
            var object = new StringJoiner(",", "{", "}");
            for (int i = 0; i < keys.size(); i++) object.add(keys.get(i) + ":" + Json.write(row.get(i)));
            out.line(object.toString());
        }
    }

    private static final class Csv extends Export implements QuoteStrategy {
        // A spreadsheet may split at another delimiter than ours, so a formula can also begin behind one.
        private static final Pattern FORMULA =
                Pattern.compile("^(?=[\\t\\r]|[\\h\\v]*+[-=+@＝＋－＠])|(?<=[,;\\t\\r\\n])(?=\"?[-=+@])");

        private final CsvWriter csv;
        private final String nullText;
        private final Audience audience;
        private List<Value> current = List.of();

        Csv(Output out, char delimiter, String nullText, Audience audience) {
            this.nullText = nullText;
            this.audience = audience;
            this.csv = CsvWriter.builder()
                    .fieldSeparator(delimiter)
                    .commentCharacter(Character.MAX_VALUE) // none
                    .lineDelimiter(audience == Audience.SPREADSHEET ? LineDelimiter.CRLF : LineDelimiter.LF)
                    .quoteStrategy(this)
                    .bufferSize(0)
                    .build(out);
        }

        @Override
        public void begin(List<String> columns) {
            write(Json.distinct(columns).stream().<Value>map(Value.Text::new).toList());
        }

        @Override
        void write(List<Value> row) {
            current = row;
            var record = csv.writeRecord();
            for (var value : row) record.writeField(field(value));
            record.endRecord();
        }

        private String field(Value value) {
            if (value instanceof Value.Blob blob) return blob.hex();
            if (audience == Audience.SPREADSHEET && value instanceof Value.Text(var text))
                return FORMULA.matcher(text).replaceAll("'");
            return value.textOr(nullText);
        }

        @Override
        public boolean quoteEmpty(int line, int position) {
            return !current.get(position).isNull();
        }

        @Override
        public boolean quoteValue(int line, int position, String text) {
            if (current.get(position).isNull()) return false;
            // with one column, nothing else shows which delimiter the file has
            return text.equals(nullText)
                    || (current.size() == 1 && text.chars().anyMatch(c -> ",;\t|".indexOf(c) >= 0));
        }
    }
}
