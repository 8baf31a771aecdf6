// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.shell.value.Value;

/// A table of ASCII bars whose cells are never wrapped.
final class PlainTable {
    private static final Pattern MARKUP = Pattern.compile("[\\\\|`*<\\[&~]|\\b_|_\\b");

    private final Output out;
    private final Function<Value, String> text;
    private final ToIntFunction<String> width;
    private final List<Value> header;
    private final int[] widths;

    private PlainTable(Output out, Spool rows, Function<Value, String> text, ToIntFunction<String> width) {
        this.out = out;
        this.text = text;
        this.width = width;
        this.header = rows.columns().stream().<Value>map(Value.Text::new).toList();
        this.widths = new int[header.size()];
        measure(header);
        rows.replay(this::measure);
    }

    /// The table of rqlite's shell. For piped input and output it also counts bytes, as that does.
    static void column(Output out, Screen.Input input, Spool rows) {
        var table = input == Screen.Input.PIPE && !out.isTerminal()
                ? new PlainTable(out, rows, value -> value.textOr("<nil>"), cell -> cell.getBytes(UTF_8).length)
                : new PlainTable(
                        out, rows, value -> Cells.visible(value.textOr("<nil>")).replace("\n", "\\n"), Cells::width);
        var rule = table.rule("+");
        out.line(rule);
        table.row(table.header, _ -> Output.Style.HEADER).line(rule);
        rows.replay(row -> table.row(row, Cells::style).line(rule));
    }

    static void markdown(Output out, Spool rows) {
        Function<Value, String> text = value ->
                MARKUP.matcher(Cells.readable(value)).replaceAll("\\\\$0").replace("\n", "<br>");
        var table = new PlainTable(out, rows, text, Cells::width);
        table.row(table.header, _ -> Output.Style.HEADER).line(table.rule("|"));
        rows.replay(row -> table.row(row, Cells::style));
    }

    private void measure(List<Value> row) {
        for (int i = 0; i < widths.length; i++)
            widths[i] = Math.max(widths[i], width.applyAsInt(text.apply(row.get(i))));
    }

    private String rule(String joint) {
        return IntStream.of(widths)
                .mapToObj(each -> "-".repeat(each + 2))
                .collect(Collectors.joining(joint, joint, joint));
    }

    private Output row(List<Value> row, Function<Value, Output.Style> style) {
        for (int i = 0; i < widths.length; i++) {
            var cell = text.apply(row.get(i));
            out.text("| ")
                    .styled(style.apply(row.get(i)), cell)
                    .text(" ".repeat(1 + widths[i] - width.applyAsInt(cell)));
        }
        return out.line("|");
    }
}
