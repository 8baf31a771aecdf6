// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.rqlite.api.Halt;
import org.rqlite.backup.BackupException;
import org.rqlite.formation.StopRequest;
import org.rqlite.formation.discovery.DiscoveryFlagException;
import org.rqlite.server.doctor.Doctor;
import org.rqlite.server.doctor.FindingText;
import org.rqlite.server.doctor.Severity;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.LaunchCommand;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.server.flags.RaftTimes;
import org.rqlite.server.flags.Remarks;
import org.rqlite.server.flags.Usage;
import org.rqlite.server.flags.Validation;
import org.rqlite.server.logging.Logging;
import org.rqlite.server.node.Hosting;
import org.rqlite.server.node.Node;
import org.rqlite.server.node.Plugins;
import org.rqlite.server.node.ServerConfig;
import org.rqlite.server.node.StartException;
import org.rqlite.server.process.ExitCode;
import org.rqlite.server.process.HeapKeeper;
import org.rqlite.server.process.Profiles;
import org.rqlite.server.process.StopSignals;
import org.rqlite.server.process.StoppableStart;
import org.rqlite.server.process.WrongClock;
import org.rqlite.server.security.SecurityFlagException;
import org.rqlite.server.status.BuildVersion;
import org.rqlite.server.status.Program;

/// One run of the process, from the command line to the exit code.
///
/// @param arguments flags, then the data directory
/// @param output takes what is asked for
/// @param error takes the log and what is told about the command line
/// @param halt ends the process when the node is broken
public record Launch(List<String> arguments, PrintStream output, PrintStream error, Halt halt) {
    private static final System.Logger LOG = System.getLogger(Launch.class.getName());

    /// Runs until the node is told to stop, or does not start.
    public ExitCode run() {
        if (!arguments.isEmpty() && arguments.getFirst().equals("doctor")) {
            return new DoctorCommand(arguments.subList(1, arguments.size()), output, error).run();
        }
        if (!arguments.isEmpty() && arguments.getFirst().equals("hash-password")) {
            return new HashPasswordCommand(arguments.subList(1, arguments.size()), output, error).run();
        }
        if (!arguments.isEmpty() && arguments.getFirst().equals("recover")) {
            return new RecoverCommand(arguments.subList(1, arguments.size()), output, error, halt).run();
        }
        if (isCommand("log")) return new LogCommand(arguments.subList(1, arguments.size()), output, error).run();
        if (isCommand("backup")) {
            return new BackupCommand(arguments.subList(1, arguments.size()), output, error).run();
        }
        return switch (FlagParser.parse(isWordForFlag() ? List.of("-" + arguments.getFirst()) : arguments)) {
            case ParseOutcome.HelpWanted _ -> {
                error.print(Usage.text());
                yield ExitCode.CLEAN;
            }
            case ParseOutcome.Misused(var message) -> {
                error.println(message);
                error.print(Usage.brief());
                yield ExitCode.USAGE;
            }
            case ParseOutcome.Parsed(var line) -> run(line);
        };
    }

    /// The plugins in the directory that the launcher names.
    static Plugins plugins() {
        return Plugins.load(Path.of(System.getProperty("rqlite.plugins", "")));
    }

    /// Alone the word names a data directory, if there is one.
    private boolean isCommand(String word) {
        return !arguments.isEmpty()
                && arguments.getFirst().equals(word)
                && (arguments.size() > 1 || !Files.exists(Path.of(word)));
    }

    /// Other programs take `help` and `version` for that; here it would be a data directory, made at once.
    private boolean isWordForFlag() {
        return arguments.size() == 1
                && Set.of("help", "version").contains(arguments.getFirst())
                && !Files.exists(Path.of(arguments.getFirst()));
    }

    private ExitCode run(CommandLine line) {
        var version = BuildVersion.ofThisBuild();
        if (line.toggle("version")) {
            error.println(version.line());
            return ExitCode.CLEAN;
        }
        if (arguments.isEmpty()) {
            error.println("failed to parse command-line flags: missing required argument: DataPath");
            error.print(Usage.brief());
            return ExitCode.START_FAILED;
        }
        if (line.rest().size() > 1) {
            error.println(Remarks.surplus(line, arguments));
            return ExitCode.START_FAILED;
        }
        try (var _ = Logging.start(ServerConfig.log(line), error)) {
            return serve(ConfigPipe.taken(line), version);
        } catch (StartException | DiscoveryFlagException | SecurityFlagException | BackupException e) {
            LOG.log(Level.ERROR, e.getMessage());
            return ExitCode.START_FAILED;
        }
    }

    private ExitCode serve(CommandLine line, BuildVersion version) {
        var plugins = plugins();
        var modes = plugins.discovery().keySet();
        if (!acceptable(line, modes)) return ExitCode.START_FAILED;

        var stop = StopSignals.install();
        LOG.log(
                Level.INFO,
                "rqlited starting, version " + version.version() + ", SQLite " + version.sqlite() + ", commit "
                        + version.commit() + ", compiler (toolchain) jdk, compiler (command) javac");
        LOG.log(
                Level.INFO,
                BuildVersion.java() + ", target architecture is " + BuildVersion.architecture()
                        + ", operating system target is " + BuildVersion.system());
        LOG.log(Level.INFO, "launch command: " + LaunchCommand.text(arguments));
        if (!modes.isEmpty()) LOG.log(Level.INFO, "discovery modes: " + String.join(", ", modes));
        Remarks.noMeaning(line).forEach(remark -> LOG.log(Level.WARNING, remark));
        Remarks.invisible(line).forEach(remark -> LOG.log(Level.WARNING, remark));
        Remarks.swallowed(line, arguments)
                .ifPresent(cure -> LOG.log(
                        Level.WARNING,
                        "the data directory is " + line.dataFolder()
                                + ": if that was meant as the value of a boolean flag, " + cure));
        RaftTimes.problems(line).stream().findFirst().ifPresent(problem -> {
            throw new StartException("failed to open store: creating the raft system failed: " + problem);
        });

        if (line.toggle("check")) check(line, plugins);
        var program = new Program(version, LaunchCommand.words(arguments));
        runNode(
                line,
                new Node.Surroundings(program, plugins, halt, WrongClock.configured(), Hosting.ownProcess()),
                stop);
        LOG.log(Level.INFO, "rqlite server stopped");
        return ExitCode.CLEAN;
    }

    private static void runNode(CommandLine line, Node.Surroundings surroundings, StopRequest stop) {
        try (var _ = Profiles.start(line);
                var _ = HeapKeeper.start()) {
            var started = StoppableStart.run(() -> Node.start(line, surroundings), stop);
            if (started.isEmpty()) return;
            try (var node = started.get()) {
                node.form(stop);
                stop.await();
            }
        }
    }

    private static void check(CommandLine line, Plugins plugins) {
        var findings = DoctorCommand.look(line, plugins);
        for (var finding : findings) {
            var level = finding.severity() == Severity.OK ? Level.INFO : Level.WARNING;
            LOG.log(level, "check " + FindingText.lines(List.of(finding)).strip());
        }
        if (Doctor.worst(findings) == Severity.ERROR) throw new StartException("the checks found errors");
    }

    private boolean acceptable(CommandLine line, Set<String> modes) {
        var problems = Validation.problems(line, modes);
        problems.forEach(problem -> error.println("fatal: " + problem));
        return problems.isEmpty();
    }
}
