// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.jline.keymap.KeyMap;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.UserInterruptException;
import org.jline.reader.Widget;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.rqlite.shell.command.Entries;
import org.rqlite.shell.command.Shell;
import org.rqlite.shell.command.Words;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.output.Screen;

/// The prompt: reads what a person enters, with history, completion and highlighting.
public final class Editor implements AutoCloseable {
    private static final int HISTORY_ENTRIES = 1000;

    private final Terminal terminal;

    private Editor(Terminal terminal) {
        this.terminal = terminal;
    }

    public static Editor open() throws IOException {
        // asking the terminal for its modes would swallow what is typed ahead
        return new Editor(TerminalBuilder.builder()
                .system(true)
                .provider("ffm")
                .encoding(UTF_8)
                .graphemeCluster(false)
                .build());
    }

    public Screen.Size size() {
        return new Screen.Size(terminal.getColumns(), terminal.getRows());
    }

    public String password(String user) {
        try {
            return builder()
                    .parser((line, cursor, _) -> Typed.of(line, cursor))
                    .build()
                    .readLine(literal("Password for " + user + ": "), '\0');
        } catch (UserInterruptException | EndOfFileException _) {
            throw new ShellException(Failure.CANCELLED, "cancelled");
        }
    }

    /// Reads and runs entries until the user leaves.
    public void run(Shell shell, Client client, Screen screen, Interrupt interrupt) {
        var completion = new Completion(new Schema(client));
        var builder = builder()
                .parser(Editor::parse)
                .completer(completion)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "%P ...> ")
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.CASE_INSENSITIVE_SEARCH, true)
                .option(LineReader.Option.INSERT_TAB, true)
                .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false);
        if (screen.out().device() == Output.Device.COLOR_TERMINAL) builder.highlighter(new Highlighting());
        else
            for (var part : List.of("STARTING", "DESCRIPTION", "GROUP"))
                builder.variable("COMPLETION_STYLE_" + part, "fg:default");
        keepHistory(builder, screen);
        var reader = builder.build();
        terminal.handle(Terminal.Signal.INT, _ -> {
            terminal.writer().println();
            terminal.flush();
            interrupt.raise();
        });
        var modes = terminal.getAttributes();
        Objects.requireNonNull(reader.getKeyMaps().get(LineReader.MAIN))
                .bind((Widget) () -> suspend(modes), KeyMap.ctrl('Z'));
        while (!shell.hasEnded()) {
            try {
                shell.enter(reader.readLine(literal(shell.prompt())));
                completion.forget();
            } catch (UserInterruptException e) {
                if (e.getPartialLine().isEmpty()) screen.notice("To leave, enter .quit or press Ctrl-D.");
            } catch (EndOfFileException | IOError _) {
                return;
            }
        }
    }

    /// While it edits, JLine takes Ctrl-Z as a key, and the kernel stops nothing.
    private boolean suspend(Attributes modes) {
        var editing = terminal.getAttributes();
        terminal.setAttributes(modes);
        try {
            return new ProcessBuilder("sh", "-c", "kill -TSTP 0")
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException _) {
            return false; // JLine rings the bell
        } finally {
            terminal.setAttributes(editing);
        }
    }

    private LineReaderBuilder builder() {
        // ! and \ mean nothing special in SQL
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("rqlite")
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
    }

    private static String literal(String prompt) {
        return Output.escaped(prompt).replace("%", "%%");
    }

    private static ParsedLine parse(String text, int cursor, Parser.ParseContext context) {
        if (context == Parser.ParseContext.ACCEPT_LINE && !Entries.isComplete(text))
            throw new EOFError(-1, cursor, "no semicolon yet");
        return Typed.of(text, cursor);
    }

    /// The file is that of rqlite's shell, so it has no timestamps. Only its owner may read it.
    private static void keepHistory(LineReaderBuilder builder, Screen screen) {
        var file = Words.path("~/.rqlite_history");
        var wanted = String.valueOf(System.getenv("RQLITE_HISTFILESIZE"));
        int size = wanted.matches("-?\\d{1,9}") ? Integer.parseInt(wanted) : HISTORY_ENTRIES;
        builder.option(LineReader.Option.HISTORY_TIMESTAMPED, false)
                .option(LineReader.Option.HISTORY_REDUCE_BLANKS, false)
                .variable(LineReader.HISTORY_SIZE, Math.max(size, HISTORY_ENTRIES));
        try {
            if (size <= 0) Files.deleteIfExists(file);
            else if (!Files.exists(file)) Files.createFile(file);
            if (!Files.isRegularFile(file)) return;
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            builder.variable(LineReader.HISTORY_FILE, file).variable(LineReader.HISTORY_FILE_SIZE, size);
        } catch (IOException e) {
            screen.notice("The history is not kept in " + file + ": " + ShellException.reason(e) + ".");
        }
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
