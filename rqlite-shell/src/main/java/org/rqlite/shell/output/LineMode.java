// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.List;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// One line `name = value` for each value, and an empty line between rows.
final class LineMode implements RowSink {
    private final Output out;
    private List<String> names = List.of();
    private boolean begun;

    LineMode(Output out) {
        this.out = out;
    }

    @Override
    public void begin(List<String> columns) {
        int widest = columns.stream().mapToInt(Cells::width).max().orElse(0);
        names = columns.stream()
                .map(name -> " ".repeat(widest - Cells.width(name)) + name)
                .toList();
    }

    @Override
    public void row(List<Value> row) {
        if (begun) out.line("");
        begun = true;
        for (int i = 0; i < names.size(); i++) {
            var value = row.get(i);
            out.styled(Output.Style.HEADER, names.get(i)).text(" = ");
            out.styled(Cells.style(value), out.isTerminal() ? Cells.readable(value) : value.textOr(Cells.NULL))
                    .line("");
        }
    }
}
