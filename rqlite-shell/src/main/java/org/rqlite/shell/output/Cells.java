// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;
import org.rqlite.shell.value.Value;

/// The text of a value in a table, and its width on a terminal.
final class Cells {
    static final String NULL = "NULL";

    private Cells() {}

    /// Printable characters and newlines only.
    static String visible(String text) {
        return Output.escaped(text).replace("\t", "\\t");
    }

    /// For people: a BLOB is a literal, and a text that could be taken for NULL is in quotes, with or without colors.
    static String readable(Value value) {
        if (value instanceof Value.Blob blob) return blob.hex();
        return value.text().strip().equals(NULL) ? "'" + visible(value.text()) + "'" : visible(value.textOr(NULL));
    }

    static Output.Style style(Value value) {
        return value.isNull() ? Output.Style.FAINT : Output.Style.PLAIN;
    }

    /// That of the widest line.
    static int width(String text) {
        int widest = 0;
        int width = 0;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            width = text.charAt(i) == '\n' ? 0 : width + widthOf(text.codePointAt(i));
            widest = Math.max(widest, width);
        }
        return widest;
    }

    private static int widthOf(int codePoint) {
        return codePoint < 0x300 ? 1 : Math.max(0, WCWidth.wcwidth(codePoint));
    }

    /// The lines of a text that is broken to a width, after a blank where there is one.
    static List<String> wrapped(String text, int limit) {
        var lines = new ArrayList<String>();
        int start = 0;
        int afterBlank = 0;
        int width = 0;
        int at = 0;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            if (c == '\n' || (width + widthOf(c) > limit && at > start)) {
                var dropped = c == '\n' || c == ' ';
                if (!dropped && afterBlank > start) at = afterBlank;
                lines.add(text.substring(start, at));
                if (dropped) at++;
                start = at;
                width = 0;
                continue;
            }
            width += widthOf(c);
            at += Character.charCount(c);
            if (c == ' ') afterBlank = at;
        }
        lines.add(text.substring(start));
        return lines;
    }
}
