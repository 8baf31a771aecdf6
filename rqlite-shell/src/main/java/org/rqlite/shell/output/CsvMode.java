// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.util.List;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// CSV as rqlite's shell prints it.
final class CsvMode implements RowSink {
    private final CsvWriter csv;

    CsvMode(Output out) {
        var asInGo = new QuoteStrategy() {
            @Override
            public boolean quoteValue(int line, int field, String value) {
                return Character.isWhitespace(value.charAt(0)) || value.equals("\\.");
            }
        };
        csv = CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(asInGo)
                .commentCharacter(Character.MAX_VALUE) // none
                .bufferSize(0)
                .build(out);
    }

    @Override
    public void begin(List<String> columns) {
        csv.writeRecord(columns);
    }

    @Override
    public void row(List<Value> row) {
        csv.writeRecord(row.stream().map(value -> value.textOr(Cells.NULL)).toList());
    }
}
