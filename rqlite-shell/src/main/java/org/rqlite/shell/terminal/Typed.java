// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.terminal;

import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.CompletingParsedLine;
import org.rqlite.shell.command.Command;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.sql.Token;

/// What has been typed, with the word before the cursor that a completion replaces.
///
/// @param start of that word, with its opening quote
record Typed(String line, int start, int cursor) implements CompletingParsedLine {
    private static final Pattern ARGUMENT = Pattern.compile("\"[^\"]*\"?|\\S+");

    static Typed of(String line, int cursor) {
        var before = line.substring(0, Math.min(cursor, line.length()));
        var starts = Command.isMeant(line)
                ? ARGUMENT.matcher(before)
                        .results()
                        .filter(word -> word.end() == before.length())
                        .map(word -> word.start())
                : Token.all(before)
                        .filter(token -> token.end() == before.length())
                        .filter(token -> token.kind() == Token.Kind.WORD || !token.closed())
                        .map(Token::start);
        return new Typed(line, starts.findFirst().orElse(before.length()), before.length());
    }

    String before() {
        return line.substring(0, start);
    }

    @Override
    public String word() {
        return line.substring(start, cursor).replace("\"", "");
    }

    @Override
    public int wordCursor() {
        return word().length();
    }

    @Override
    public int wordIndex() {
        return 0;
    }

    @Override
    public List<String> words() {
        return List.of(word());
    }

    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
        var text = candidate.toString();
        var bare = text.matches(Command.isMeant(line) ? "\\S*" : "([\\p{L}_][\\p{L}\\w]*)?");
        if (bare && !line.startsWith("\"", start)) return text;
        var quoted = Sql.name(text);
        return complete ? quoted : quoted.substring(0, quoted.length() - 1);
    }

    @Override
    public int rawWordCursor() {
        return cursor - start;
    }

    @Override
    public int rawWordLength() {
        return cursor - start;
    }
}
