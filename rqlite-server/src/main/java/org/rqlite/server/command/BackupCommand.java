// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.rqlite.api.text.GoDuration;
import org.rqlite.backup.BackupException;
import org.rqlite.backup.BackupProof;
import org.rqlite.backup.BackupSource;
import org.rqlite.server.logging.LogConfig;
import org.rqlite.server.logging.LogFormat;
import org.rqlite.server.logging.Logging;
import org.rqlite.server.logging.RaftLogLevel;
import org.rqlite.server.node.StartException;
import org.rqlite.server.process.ExitCode;

/// `rqlited backup verify`: whether a backup could be restored, and what it holds.
///
/// @param arguments behind the first word
/// @param output takes what was found
/// @param error takes what is wrong
record BackupCommand(List<String> arguments, PrintStream output, PrintStream error) {
    private static final String USAGE = """
            usage: rqlited backup verify [-timeout DURATION] FILE|URL
                   rqlited backup verify [-timeout DURATION] -config FILE

            Downloads a backup into TMPDIR, checks its SHA-256, runs PRAGMA quick_check, and prints its tables with
            their row counts. It does not need a running node, and it changes nothing.
              FILE|URL   a path, s3://BUCKET/KEY, gs://BUCKET/NAME or https://HOST/PATH; credentials come from
                         the environment
              -config    an -auto-backup or -auto-restore file; checks the backup that a restore would use
              -timeout   time limit for the download (default 1h)

            The exit status is 0 if the backup is intact and holds rows, and 1 otherwise.
            """;

    ExitCode run() {
        if (arguments.stream().anyMatch(word -> word.matches("--?h(elp)?"))) {
            output.print(USAGE);
            return ExitCode.CLEAN;
        }
        if (arguments.isEmpty() || !arguments.getFirst().equals("verify"))
            return misused("rqlited backup has one command: verify");
        var flags = new HashMap<>(Map.of("config", "", "timeout", "1h"));
        var places = new ArrayList<String>();
        for (var words = arguments.listIterator(1); words.hasNext(); ) {
            var word = words.next();
            var flag = word.replaceFirst("^--?", "").split("=", 2);
            if (!word.startsWith("-")) places.add(word);
            else if (!flags.containsKey(flag[0])) return misused("flag provided but not defined: -" + flag[0]);
            else if (flag.length == 1 && !words.hasNext()) return misused("flag needs an argument: -" + flag[0]);
            else flags.put(flag[0], flag.length > 1 ? flag[1] : words.next());
        }
        var config = flags.getOrDefault("config", "");
        var timeout = GoDuration.parse(flags.getOrDefault("timeout", "")).filter(Duration::isPositive);
        if (timeout.isEmpty()) return misused("-timeout must be a duration such as 10m");
        if (places.size() != (config.isEmpty() ? 1 : 0)) return misused("name one backup, or give -config");
        return verify(timeout.get(), proof -> {
            if (config.isEmpty()) proof.at(places.getFirst());
            else proof.ofSettings(Path.of(config));
        });
    }

    private ExitCode verify(Duration timeout, Consumer<BackupProof> work) {
        var scratch = Path.of(System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));
        try (var _ = Logging.start(new LogConfig(LogFormat.LINE, RaftLogLevel.of("WARN")), error)) {
            work.accept(new BackupProof(new BackupSource(Launch.plugins().storage()), timeout, scratch, output));
            return ExitCode.CLEAN;
        } catch (BackupException | StartException e) {
            error.println("not verified: " + e.getMessage());
            return ExitCode.START_FAILED;
        }
    }

    private ExitCode misused(String message) {
        error.println(message);
        error.print(USAGE);
        return ExitCode.USAGE;
    }
}
