// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rqlite.api.Halt;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.server.logging.Logging;
import org.rqlite.server.node.DataDirectory;
import org.rqlite.server.node.Obstacle;
import org.rqlite.server.node.ServerConfig;
import org.rqlite.server.process.ExitCode;
import org.rqlite.store.LogPosition;
import org.rqlite.store.StoreException;
import org.rqlite.store.inspect.FolderState;
import org.rqlite.store.recovery.PickedFile;
import org.rqlite.store.recovery.Refounding;
import org.rqlite.store.recovery.StoppedNode;

/// `rqlited recover`: a new cluster of one node with a database that a person picks.
///
/// @param arguments behind the word
/// @param output takes what was done, and what it means
/// @param error takes the log, and what is wrong
/// @param halt ends the process if the disk fails
record RecoverCommand(List<String> arguments, PrintStream output, PrintStream error, Halt halt) {
    private static final Duration CLEAN_UP_MAX = Duration.ofSeconds(3);
    private static final String USAGE = """
            usage: rqlited recover [-from FILE] [flags of the node] <data directory>
                   rqlited recover [-skip INDEX[.N],...] [-verbose] [flags of the node] <data directory>

            Use this command when most nodes of a cluster have lost their disks, or when a database is lost or damaged
            and no other node has a copy. It makes this node the first node of a new cluster, with everything in its
            data directory, including the log, or with the database in FILE. FILE is your latest backup or the
            db/db.sqlite of any stopped node, including this one. A -wal file next to it is also read.

            Also use it when no node gets past a request in the log, because the request never ends, fills the disk
            or crashes the process:
              -skip INDEX.N  leaves out request N of entry INDEX, as "rqlited log" lists it, and keeps all other writes.
                             INDEX alone is accepted for an entry with one request. Separate several with commas.
              -verbose       prints each request before it runs, so the last line names one that crashes the process.

            Consequences:
              - Writes that this node, or FILE, does not hold are lost. Writes whose client received an error or no
                response may be present: if the client retried them, they are present twice.
              - The other nodes of the old cluster do not belong to the new one: stop them, empty their data directories
                and let them join this node. Do not do this while a majority of the old cluster still works.

            FILE is only read. The old contents of the data directory are moved to a subdirectory, not deleted.
            Without the node flags -node-id and -fk the node keeps its previous values. A node with SQLite extensions
            needs its -extensions-path, -extensions-allow and -extensions-retire. Other flags have no effect.
            The exit status is 0 on success, and 1 on failure, in which case nothing was changed.
            """;

    ExitCode run() {
        var words = new CommandOptions(arguments);
        var from = words.values("from").stream().findFirst().orElse("");
        var verbose = words.isSet("verbose");
        var skips = new ArrayList<LogPosition>();
        for (var list : words.values("skip")) {
            for (var text : list.split(",", -1)) {
                var skip = LogPosition.parse(text);
                if (skip.isEmpty()) return misused("-skip takes INDEX or INDEX.N, both from 1, not \"" + text + "\"");
                skips.add(skip.get());
            }
        }
        if (!from.isEmpty() && (verbose || !skips.isEmpty())) {
            return misused("-from does not apply the log, so it cannot be combined with -skip or -verbose");
        }
        return switch (FlagParser.parse(words.rest())) {
            case ParseOutcome.HelpWanted _ -> {
                output.print(USAGE);
                yield ExitCode.CLEAN;
            }
            case ParseOutcome.Misused(var message) -> misused(message);
            case ParseOutcome.Parsed(var line) -> {
                if (line.rest().size() != 1) yield misused("name one data directory, after the flags");
                try (var _ = Logging.start(ServerConfig.log(line), error)) {
                    var options = new StoppedNode.Options(
                            skips, verbose, error::println, request -> commandThatSkips(request, skips, line));
                    yield recover(from, options, line);
                }
            }
        };
    }

    private ExitCode misused(String message) {
        error.println(message);
        error.print(USAGE);
        return ExitCode.USAGE;
    }

    private ExitCode recover(String from, StoppedNode.Options options, CommandLine line) {
        var data = Path.of(line.dataFolder()).toAbsolutePath().normalize();
        var id = Optional.of(line.word("node-id")).filter(given -> !given.isEmpty());
        var extensions = ServerConfig.extensions(line);
        var node = new StoppedNode(data, options, extensions.paths());
        var ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> stop(node, ended)));
        try {
            var obstacle = from.isEmpty() ? DataDirectory.obstacle(data) : Optional.<Obstacle>empty();
            if (obstacle.isPresent()) {
                throw new IOException(
                        obstacle.get().text() + ": " + obstacle.get().cure());
            }
            var origin = from.isEmpty() ? node : picked(from);
            var done = new Refounding(data, id, line.toggle("fk"), extensions).run(origin, halt);
            output.print("""
                    %s is now the data directory of node %s, the only one of a new cluster, which begins with the
                    database that was in %s
                    The previous contents are in %s: delete them once you are sure that no data is missing.
                    Start the node as usual. Stop the other nodes of the old cluster, empty their data directories, and
                    let them join this one.
                    """.formatted(data, done.nodeId(), from.isEmpty() ? data : from, done.replaced()));
            return ExitCode.CLEAN;
        } catch (StoreException | IOException e) {
            error.println("nothing was changed: " + e.getMessage());
            return ExitCode.START_FAILED;
        } finally {
            ended.countDown();
        }
    }

    /// On a signal, gives the recovery a moment to delete its copy, which may have grown to fill the disk.
    private static void stop(StoppedNode node, CountDownLatch ended) {
        node.stop();
        try {
            var _ = ended.await(CLEAN_UP_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// A running node writes into its file: what is read meanwhile may be of two states.
    private static Refounding.Origin picked(String from) throws IOException {
        var file = Path.of(from).toAbsolutePath().normalize();
        var folder = file.resolve("../..").normalize();
        var holder = Files.exists(folder.resolve("node.json"))
                ? FolderState.read(folder).holder()
                : Optional.empty();
        if (holder.isPresent()) {
            throw new IOException("%s belongs to a running node, process %s: stop it, or take a backup from it"
                    .formatted(file, holder.get()));
        }
        return new PickedFile(file);
    }

    /// The command line of this recovery with one more request to skip, for a shell.
    private static String commandThatSkips(LogPosition request, List<LogPosition> skips, CommandLine line) {
        var all = Stream.concat(skips.stream(), Stream.of(request)).map(LogPosition::toString);
        var id = line.word("node-id");
        return "rqlited recover -skip " + all.collect(Collectors.joining(","))
                + (id.isEmpty() ? "" : " -node-id " + quoted(id))
                + Stream.of("extensions-path", "extensions-allow", "extensions-retire")
                        .filter(flag -> !line.word(flag).isEmpty())
                        .map(flag -> " -" + flag + " " + quoted(line.word(flag)))
                        .collect(Collectors.joining())
                + (line.toggle("fk") ? " -fk " : " ")
                + quoted(Path.of(line.dataFolder()).toAbsolutePath().normalize().toString());
    }

    private static String quoted(String word) {
        return word.matches("[\\w/.:@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
