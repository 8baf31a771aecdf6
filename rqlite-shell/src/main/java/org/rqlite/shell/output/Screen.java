// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;

/// Standard output and standard error, with what belongs on each.
public final class Screen {
    private final Input input;
    private final Output out;
    private final Output err;
    private final Map<String, String> environment;
    private final Supplier<Size> size;

    /// Where the statements come from.
    public enum Input {
        TERMINAL,
        /// Arguments and `--file`. Standard output has only results.
        SCRIPT,
        /// A line is a statement, and the output is that of rqlite's shell.
        PIPE
    }

    /// Of the terminal, in characters.
    public record Size(int columns, int rows) {
        public Size {
            if (columns <= 0) columns = 80;
            if (rows <= 0) rows = 24;
        }
    }

    public Screen(Input input, Output out, Output err, Map<String, String> environment, Supplier<Size> size) {
        this.input = input;
        this.out = out;
        this.err = err;
        this.environment = environment;
        this.size = size;
    }

    public Input input() {
        return input;
    }

    public boolean isPiped() {
        return input == Input.PIPE;
    }

    public Output out() {
        return out;
    }

    /// How wide a table may be there.
    public int width(Output output) {
        return output.isTerminal() ? size.get().columns() : Integer.MAX_VALUE;
    }

    /// Tells what a command has done.
    public void report(String text) {
        if (input == Input.SCRIPT) notice(text);
        else out.line(text).flush();
    }

    public void notice(String text) {
        out.flush();
        err.line(text).flush();
    }

    /// Tells of a failure.
    ///
    /// @param place such as `setup.sql:12: `, or empty
    /// @param results where rqlite's shell would write the error of a statement
    public void error(String place, ShellException error, Output results) {
        if (error.failure() == Failure.BROKEN_PIPE) return;
        var statement = error.failure() == Failure.STATEMENT;
        var target = statement ? results : out;
        if (error.failure() != Failure.OUTPUT) out.flush();
        if (!isPiped() || error.failure() == Failure.OUTPUT) target = err.text(place);
        target.styled(Output.Style.ERROR, statement ? "Error:" : "ERR!")
                .line(" " + error.text())
                .flush();
        if (!error.hint().isEmpty()) err.line(error.hint()).flush();
    }

    /// Writes to standard output, through the pager if a person reads it and it is longer than the terminal.
    public void page(Consumer<Output> writing) {
        var command = input == Input.TERMINAL && out.isTerminal() ? Pager.command(environment) : "";
        if (command.isBlank()) {
            writing.accept(out);
            return;
        }
        try (var paged = new Output(new Pager(command, size.get(), out), out.device())) {
            writing.accept(paged);
        } catch (ShellException e) {
            if (e.failure() != Failure.BROKEN_PIPE) throw e;
        }
    }

    public void clear() {
        if (out.isTerminal() && !environment.getOrDefault("TERM", "dumb").equals("dumb")) out.control("\033[H\033[2J");
    }

    /// Starts a progress bar.
    ///
    /// @param bytes how many are to come; negative if unknown
    public Progress progress(String label, long bytes) {
        return new Progress(err, size.get().columns(), label, bytes);
    }
}
