// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.database.Settings;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.Encodings;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.output.Screen;

/// Runs input entry by entry, reports what fails, and decides whether to go on. Only [#close] is for other threads.
public final class Shell {
    private static final int DEPTH_MAX = 16;
    private static final int CLOSE_SECONDS_MAX = 15;

    private final Client client;
    private final Screen screen;
    private final Interrupt interrupt;
    private final Settings settings = new Settings();
    private final Database database;
    private final Results results;
    private final Interpreter interpreter;
    private final ReentrantLock running = new ReentrantLock(true);
    private @Nullable Failure failure;
    private boolean stopped; // the rest of the script, or of what was entered at once, is not run
    private boolean ended;
    private volatile boolean closed;
    private int depth;

    public Shell(Client client, Screen screen, Interrupt interrupt) {
        this.client = client;
        this.screen = screen;
        this.interrupt = interrupt;
        database = new Database(client, settings);
        results = new Results(screen, settings, interrupt);
        interpreter =
                new Interpreter(this, new Interpreter.Parts(client, screen, interrupt, settings, database, results));
        settings.turn(Settings.Switch.PAGER, "on");
        // to go on would commit the rest of a transaction in which a statement has failed
        if (!screen.isPiped()) settings.turn(Settings.Switch.BAIL, "on");
    }

    /// The node, with `*` in a transaction and `!` in one that was rolled back.
    public String prompt() {
        var mark = database.isAborted() ? "!" : "*";
        return client.nodes().current() + (database.isInTransaction() && !screen.isPiped() ? mark : "") + "> ";
    }

    public boolean hasEnded() {
        return ended;
    }

    /// Runs what a person has entered.
    public void enter(String text) {
        interrupt.clear();
        stopped = false;
        run(text);
    }

    /// Runs statements and commands. The last statement needs no semicolon.
    public void run(String text) {
        attempt("", () -> read("", new BufferedReader(new StringReader(text))));
    }

    /// Runs a file, or standard input if the name is `-`.
    public void runFile(String name) {
        attempt("", () -> {
            if (depth >= DEPTH_MAX) {
                stopped = true;
                throw new ShellException(
                        ".read is nested more than " + DEPTH_MAX + " deep: does " + name + " read itself?");
            }
            depth++;
            try (var in = name.equals("-") ? InputStream.nullInputStream() : Files.newInputStream(Words.path(name))) {
                if (!stopped)
                    read(name, Encodings.reader(name.equals("-") ? new FileInputStream(FileDescriptor.in) : in));
            } catch (IOException e) {
                throw ShellException.cannot("read " + name, e);
            } finally {
                depth--;
            }
        });
    }

    private void read(String name, BufferedReader text) {
        var entries = new Entries();
        for (long number = 1; !stopped; number++) {
            if (screen.isPiped() && name.equals("-") && !screen.out().isTerminal())
                screen.out().text(prompt()).flush();
            var line = line(name, text);
            if (line.isEmpty()) break;
            if (line.get().indexOf(Encodings.MALFORMED) >= 0)
                throw new ShellException(
                        "line " + number + " is neither UTF-8 nor UTF-16: convert the input, for example with iconv");
            var entry = line.get().strip();
            if (!screen.isPiped()) entries.add(line.get()).forEach(each -> execute(name, each));
            else if (!entry.isEmpty() && (name.equals("-") || !entry.startsWith("--")))
                execute(name, new Entries.Entry(number, entry));
        }
        entries.rest().ifPresent(last -> execute(name, last));
    }

    /// Keeps a carriage return, which may be part of a literal.
    private static Optional<String> line(String name, BufferedReader text) {
        try {
            var line = new StringBuilder();
            int c = text.read();
            for (; c >= 0 && c != '\n'; c = text.read()) line.append((char) c);
            return c < 0 && line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
        } catch (IOException e) {
            throw ShellException.cannot("read " + name, e);
        }
    }

    private void execute(String name, Entries.Entry entry) {
        if (stopped) return;
        running.lock();
        try {
            attempt(name.isEmpty() ? "" : name + ":" + entry.line() + ": ", () -> {
                if (closed) interrupt.raise();
                interrupt.check();
                interpreter.run(entry.text());
                results.out().flush();
                screen.out().flush();
            });
        } finally {
            running.unlock();
        }
    }

    private void attempt(String place, Runnable step) {
        try {
            step.run();
        } catch (ShellException e) {
            fail(e.failure());
            screen.error(place, e, results.out());
        }
    }

    void fail(Failure kind) {
        if (failure != Failure.UNKNOWN) failure = kind;
        stopped |= settings.isOn(Settings.Switch.BAIL)
                || interrupt.isRaised()
                || kind == Failure.OUTPUT
                || kind == Failure.BROKEN_PIPE;
    }

    boolean isStopped() {
        return stopped;
    }

    void quit() {
        stopped = true;
        ended = true;
    }

    /// Ends the input, and returns the exit code.
    public int finish() {
        running.lock();
        try {
            attempt("", () -> {
                if (!database.isInTransaction()) return;
                database.rollBack();
                if (failure == null) failure = Failure.COMMAND;
                screen.notice("The open transaction was rolled back.");
            });
            attempt("", () -> results.redirect(""));
        } finally {
            running.unlock();
        }
        return failure == null || screen.input() == Screen.Input.TERMINAL ? 0 : failure.exitCode();
    }

    /// For the end of the process: cancels what runs, lets it clean up, and rolls back.
    public void close() {
        closed = true;
        interrupt.raise();
        try {
            if (!running.tryLock(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) return;
            try {
                database.rollBack();
            } finally {
                running.unlock();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
