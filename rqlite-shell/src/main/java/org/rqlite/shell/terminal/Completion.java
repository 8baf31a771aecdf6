// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.rqlite.shell.command.Command;
import org.rqlite.shell.command.TransferCommands;
import org.rqlite.shell.command.Words;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.sql.Token;

/// Offers what can stand at the cursor: commands and their arguments, keywords, tables and columns.
final class Completion implements Completer {
    private static final Set<String> BEFORE_TABLE =
            Set.of("from", "join", "into", "update", "table", "view", "references");
    private static final int FILES_MAX = 10_000;

    private final Schema schema;

    Completion(Schema schema) {
        this.schema = schema;
    }

    void forget() {
        schema.forget();
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        var typed = Typed.of(line.line(), line.cursor());
        (Command.isMeant(typed.line())
                        ? inCommand(typed)
                        : inStatement(typed).distinct().map(Candidate::new))
                .filter(candidate -> candidate
                        .value()
                        .regionMatches(true, 0, typed.word(), 0, typed.word().length()))
                .filter(candidate -> Output.escaped(candidate.value()).equals(candidate.value())) // (H5)
                .forEach(candidates::add);
    }

    private Stream<Candidate> inCommand(Typed typed) {
        var command = Command.of(typed.before()).orElse(Command.HELP);
        if (command == Command.HELP || command == Command.WATCH)
            return Stream.of(Command.values())
                    .map(each -> new Candidate(each.word(), each.word(), null, each.summary(), null, null, true));
        var syntax = TransferCommands.syntax(command);
        if (typed.word().startsWith("-"))
            return syntax.stream().flatMap(options -> options.names().stream()).map(Candidate::new);
        int position = -1;
        var words = new Words(typed.before());
        while (!words.rest().isEmpty()) {
            var word = words.next();
            if (!word.startsWith("--")) position++;
            else if (syntax.isPresent() && syntax.get().takesValue(word)) words.next();
        }
        var expected = command.arguments().split(" ", -1);
        var label = position < expected.length ? expected[position] : "";
        if (label.contains("FILE")) return files(typed.word());
        if (label.contains("TABLE")) return schema.tables().stream().map(Candidate::new);
        return Stream.of(label.split("[^a-z]+", -1))
                .filter(choice -> !choice.isEmpty())
                .map(Candidate::new);
    }

    private static Stream<Candidate> files(String word) {
        var folder = word.substring(0, word.lastIndexOf('/') + 1);
        try (var entries = Files.list(Words.path(folder))) {
            return entries.limit(FILES_MAX).toList().stream().map(entry -> {
                var name = entry.getFileName() + (Files.isDirectory(entry) ? "/" : "");
                return new Candidate(folder + name, name, null, null, null, null, !name.endsWith("/"));
            });
        } catch (IOException | ShellException _) {
            return Stream.empty();
        }
    }

    private Stream<String> inStatement(Typed typed) {
        var before = words(typed.before());
        var lower = typed.word().equals(typed.word().toLowerCase(Locale.ROOT))
                && !typed.word().isEmpty();
        UnaryOperator<String> asTyped = keyword -> lower ? keyword.toLowerCase(Locale.ROOT) : keyword;
        if (before.isEmpty() || before.getLast().equals(";"))
            return Keywords.OPENING.stream().map(asTyped);
        if (BEFORE_TABLE.contains(before.getLast())) return schema.tables().stream();
        var all = words(typed.line());
        var named = schema.tables().stream()
                .filter(table -> all.contains(table.toLowerCase(Locale.ROOT)))
                .toList();
        var columns = named.isEmpty()
                ? schema.allColumns().stream()
                : named.stream().flatMap(table -> schema.columns(table).stream());
        if (before.size() > 1 && before.getLast().equals(".")) {
            var alias = before.get(before.size() - 2);
            return named.stream()
                    .filter(table -> table.equalsIgnoreCase(alias)
                            || Collections.indexOfSubList(all, List.of(table.toLowerCase(Locale.ROOT), alias)) >= 0)
                    .findFirst()
                    .map(table -> schema.columns(table).stream())
                    .orElse(columns);
        }
        if (typed.word().isEmpty()) return columns;
        return Stream.of(
                        columns, schema.tables().stream(), Keywords.ALL.stream().map(asTyped))
                .flatMap(names -> names);
    }

    /// In small letters, without quotes and without `AS`.
    private static List<String> words(String sql) {
        return Token.all(sql)
                .filter(Token::isSignificant)
                .map(token -> sql.substring(token.start(), token.end())
                        .replaceAll("^[\"`\\[]|[\"`\\]]$", "")
                        .toLowerCase(Locale.ROOT))
                .filter(word -> !word.equals("as"))
                .toList();
    }
}
