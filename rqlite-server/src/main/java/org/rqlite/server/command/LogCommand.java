// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.rqlite.server.process.ExitCode;
import org.rqlite.store.LogPosition;
import org.rqlite.store.StoreException;
import org.rqlite.store.inspect.ListedEntry;
import org.rqlite.store.inspect.LogListing;

/// `rqlited log`: lists the entries in the Raft log of a stopped node.
///
/// @param arguments behind the word
/// @param output takes the listing
/// @param error takes what is wrong
record LogCommand(List<String> arguments, PrintStream output, PrintStream error) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String USAGE = """
            usage: rqlited log [-first INDEX] [-last INDEX] [-full] <data directory>

            Lists the entries in the Raft log of a stopped node, with one line for each request. INDEX.N is request N of
            entry INDEX, as "rqlited recover -skip" takes it. The state is "snapshot" if the database file already
            contains the entry, and "pending" if the next start applies it. Parameter values are never shown.

              -first INDEX  starts at this entry
              -last INDEX   ends at this entry
              -full         shows all statements of a request in full, not only the beginnings of the first five

            Nothing is changed. The exit status is 0 on success, and 1 if the log cannot be read.
            """;

    private record Selection(long first, long last, boolean full) {}

    ExitCode run() {
        var options = new CommandOptions(arguments);
        if (options.isSet("h") || options.isSet("help")) {
            output.print(USAGE);
            return ExitCode.CLEAN;
        }
        var first = index(options.values("first"), 1);
        var last = index(options.values("last"), Long.MAX_VALUE);
        var full = options.isSet("full");
        if (first.isEmpty() || last.isEmpty()) return misused("-first and -last take the index of an entry, from 1");
        if (first.get() > last.get()) return misused("-first is greater than -last");
        var unknown =
                options.rest().stream().filter(word -> word.startsWith("-")).findFirst();
        if (unknown.isPresent()) return misused("unknown option " + unknown.get());
        if (options.rest().size() != 1) return misused("name one data directory");
        var data = Path.of(options.rest().getFirst()).toAbsolutePath().normalize();
        try {
            list(LogListing.of(data), new Selection(first.get(), last.get(), full));
            return ExitCode.CLEAN;
        } catch (StoreException | IOException e) {
            var why = e instanceof AccessDeniedException ? "no access to " + e.getMessage() : e.getMessage();
            error.println("cannot list the log: " + why);
            return ExitCode.START_FAILED;
        }
    }

    private static Optional<Long> index(List<String> values, long absent) {
        return values.isEmpty()
                ? Optional.of(absent)
                : LogPosition.parse(values.getLast()).map(LogPosition::index);
    }

    private ExitCode misused(String message) {
        error.println(message);
        error.print(USAGE);
        return ExitCode.USAGE;
    }

    private void list(LogListing log, Selection selection) throws IOException {
        var last = new AtomicReference<Optional<ListedEntry>>(Optional.empty());
        row("INDEX", "TERM", "STATE", "TIME", "KIND", "CONTENT");
        log.read(entry -> {
            last.set(Optional.of(entry));
            if (entry.index() < selection.first() || entry.index() > selection.last()) return;
            var state = entry.index() <= log.snapshotIndex() ? "snapshot" : "pending";
            if (entry.requests().isEmpty()) {
                row(entry.index(), entry.term(), state, "-", entry.kind(), entry.description());
            }
            for (var request : entry.requests()) {
                var text = selection.full() ? request.fullText() : request.summary();
                row(request.position(), entry.term(), state, TIME.format(request.time()), request.kindText(), text);
            }
        });
        var end = last.get().map(entry -> "The log ends at term " + entry.term() + ", entry " + entry.index() + ".");
        output.println(end.orElse("The log is empty.")
                + (log.snapshotIndex() == 0
                        ? " There is no snapshot."
                        : " The snapshot ends at entry " + log.snapshotIndex() + "."));
    }

    private void row(Object... columns) {
        output.println(String.format(Locale.ROOT, "%-12s %-5s %-9s %-24s %-11s %s", columns));
    }
}
