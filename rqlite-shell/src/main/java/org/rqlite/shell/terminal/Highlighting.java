// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.terminal;

import org.jline.reader.LineReader;
import org.jline.reader.impl.DefaultHighlighter;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.rqlite.shell.command.Command;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.sql.Token;

/// Colors keywords, literals and comments while they are typed.
final class Highlighting extends DefaultHighlighter {
    @Override
    public AttributedString highlight(LineReader reader, String text) {
        // JLine marks a match or a selection, and shows control characters
        if (reader.getSearchTerm() != null
                || reader.getRegionActive() != LineReader.RegionType.NONE
                || Command.isMeant(text)
                || !Output.escaped(text).equals(text)) return super.highlight(reader, text);
        var colored = new AttributedStringBuilder();
        Token.all(text)
                .forEach(token -> colored.append(text.substring(token.start(), token.end()), style(token, text)));
        return colored.toAttributedString();
    }

    private static AttributedStyle style(Token token, String text) {
        var plain = AttributedStyle.DEFAULT;
        return switch (token.kind()) {
            case WORD ->
                Keywords.ALL.contains(token.word(text))
                        ? plain.foreground(AttributedStyle.GREEN).bold()
                        : plain;
            case STRING -> plain.foreground(AttributedStyle.YELLOW);
            case NUMBER -> plain.foreground(AttributedStyle.MAGENTA);
            case COMMENT -> plain.faint();
            case BLANK, QUOTED_NAME, SEMICOLON, OTHER -> plain;
        };
    }
}
