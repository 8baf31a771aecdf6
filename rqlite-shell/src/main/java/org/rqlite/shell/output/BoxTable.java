// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.rqlite.shell.value.Value;

/// A table for people. It fits a width by wrapping its widest columns, and cuts nothing off. If there are too many
/// columns for that, each row becomes a list of names and values.
final class BoxTable {
    private static final int WRAPPED_WIDTH_MIN = 10;

    private final Output out;
    private final Spool rows;
    private final List<String> names;
    private final int[] widths;
    private final boolean[] hasText;
    private boolean ruled; // rows of several lines have rules between them
    private boolean begun;

    BoxTable(Output out, Spool rows) {
        this.out = out;
        this.rows = rows;
        this.names = rows.columns().stream().map(Cells::visible).toList();
        this.widths = names.stream().mapToInt(Cells::width).toArray();
        this.hasText = new boolean[widths.length];
    }

    void print(int limit) {
        rows.replay(this::measure);
        int cap = Math.min(limit, IntStream.of(widths).max().orElse(0));
        while (cap > WRAPPED_WIDTH_MIN && total(cap) > limit) cap--;
        if (total(cap) > limit) {
            rows.replay(new LineMode(out));
            return;
        }
        for (int i = 0; i < widths.length; i++) {
            ruled |= widths[i] > cap;
            widths[i] = Math.min(widths[i], cap);
        }
        rule("┌", "┬", "┐");
        cells(names, Collections.nCopies(widths.length, Output.Style.HEADER));
        rows.replay(row -> {
            if (ruled || !begun) rule("├", "┼", "┤");
            begun = true;
            cells(
                    row.stream().map(Cells::readable).toList(),
                    row.stream().map(Cells::style).toList());
        });
        rule("└", "┴", "┘");
    }

    private void measure(List<Value> row) {
        for (int i = 0; i < widths.length; i++) {
            var text = Cells.readable(row.get(i));
            widths[i] = Math.max(widths[i], Cells.width(text));
            hasText[i] |= !row.get(i).isNull() && !(row.get(i) instanceof Value.Literal);
            ruled |= text.contains("\n");
        }
    }

    private long total(int cap) {
        return 1
                + IntStream.of(widths)
                        .mapToLong(width -> Math.min(width, cap) + 3L)
                        .sum();
    }

    private void rule(String left, String middle, String right) {
        var rule = new StringJoiner(middle, left, right);
        for (int width : widths) rule.add("─".repeat(width + 2));
        out.styled(Output.Style.FAINT, rule.toString()).line("");
    }

    private void cells(List<String> texts, List<Output.Style> styles) {
        var cells = new ArrayList<List<String>>();
        int height = 0;
        for (int i = 0; i < widths.length; i++) {
            cells.add(Cells.wrapped(texts.get(i), widths[i]));
            height = Math.max(height, cells.getLast().size());
        }
        for (int line = 0; line < height; line++) {
            for (int i = 0; i < widths.length; i++) {
                var text = line < cells.get(i).size() ? cells.get(i).get(line) : "";
                var padding = " ".repeat(1 + widths[i] - Cells.width(text));
                out.styled(Output.Style.FAINT, "│").text(hasText[i] ? " " : padding);
                out.styled(styles.get(i), text).text(hasText[i] ? padding : " ");
            }
            out.styled(Output.Style.FAINT, "│").line("");
        }
    }
}
