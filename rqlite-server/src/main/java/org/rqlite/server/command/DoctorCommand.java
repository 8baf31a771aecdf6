// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.RegistryDiscovery;
import org.rqlite.formation.discovery.DiscoveryFlagException;
import org.rqlite.formation.registry.ForgetCluster;
import org.rqlite.formation.registry.RegistryCheckup;
import org.rqlite.server.doctor.Doctor;
import org.rqlite.server.doctor.Finding;
import org.rqlite.server.doctor.FindingText;
import org.rqlite.server.doctor.Severity;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.server.logging.Logging;
import org.rqlite.server.node.Plugins;
import org.rqlite.server.node.ServerConfig;
import org.rqlite.server.node.StartException;
import org.rqlite.server.process.ExitCode;

/// `rqlited doctor`: the flags of a node, and what keeps it from starting or from finding the others.
///
/// @param arguments behind the word
/// @param output takes the findings
/// @param error takes what is wrong with the flags themselves
record DoctorCommand(List<String> arguments, PrintStream output, PrintStream error) {
    private static final String USAGE = """
            usage: rqlited doctor [-json] [flags of the node] <data directory>
                   rqlited doctor -forget-cluster ID [-disco flags of the node]

            Checks for problems that keep a node from starting or from finding other nodes. It starts no node.
            It takes the same flags as the node, and also these:

              -json               print the findings as a JSON array
              -forget-cluster ID  remove a cluster that is gone for good from Consul or etcd; ID is the cluster id
                                  stored in the key; refused while a node of that cluster answers

            The exit status is 1 if an error was found, and 0 otherwise, even if there are warnings.
            """;

    ExitCode run() {
        var rest = new ArrayList<>(arguments);
        var json = rest.removeIf(argument -> argument.equals("-json") || argument.equals("--json"));
        var forget = takeForget(rest);
        return switch (FlagParser.parse(rest)) {
            case ParseOutcome.HelpWanted _ -> {
                output.print(USAGE);
                yield ExitCode.CLEAN;
            }
            case ParseOutcome.Misused(var message) -> {
                error.println(message);
                error.print(USAGE);
                yield ExitCode.USAGE;
            }
            case ParseOutcome.Parsed(var given) -> {
                // else the libraries speak for themselves
                try (var _ = Logging.start(ServerConfig.log(given), error)) {
                    var line = ConfigPipe.taken(given);
                    var plugins = Launch.plugins();
                    yield told(json, forget.isPresent() ? forget(line, plugins, forget.get()) : look(line, plugins));
                } catch (DiscoveryFlagException e) {
                    yield told(
                            json,
                            List.of(new Finding("discovery", Severity.ERROR, String.valueOf(e.getMessage()), "")));
                }
            }
        };
    }

    /// Takes the flag and its value out.
    private static Optional<String> takeForget(List<String> arguments) {
        for (var i = 0; i < arguments.size(); i++) {
            var flag = arguments.get(i).replaceFirst("^--", "-");
            if (flag.startsWith("-forget-cluster=")) {
                arguments.remove(i);
                return Optional.of(flag.substring("-forget-cluster=".length()));
            }
            if (flag.equals("-forget-cluster")) {
                arguments.remove(i);
                return Optional.of(i < arguments.size() ? arguments.remove(i) : "");
            }
        }
        return Optional.empty();
    }

    /// Looks at everything; also what `-check` does before a start.
    static List<Finding> look(CommandLine line, Plugins plugins) {
        try {
            return Doctor.of(line, plugins.discovery())
                    .with(ServerConfig.backups(line), plugins::storage)
                    .run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("stopped while checking", e);
        }
    }

    private static List<Finding> forget(CommandLine line, Plugins plugins, String id) {
        try (var discovery = ServerConfig.discovery(line, plugins.discovery())
                .orElseThrow(() -> new IllegalArgumentException("-disco-mode is not given"))) {
            if (!(discovery.client() instanceof RegistryDiscovery registry)) {
                throw new IllegalArgumentException("-disco-mode " + discovery.mode()
                        + " does not store a cluster key, so there is nothing to forget");
            }
            var outcome = new ForgetCluster(new RegistryCheckup(discovery.key(), registry)).run(UUID.fromString(id));
            var severity = outcome.done() ? Severity.OK : Severity.ERROR;
            return List.of(new Finding("forget-cluster", severity, outcome.text(), outcome.cure()));
        } catch (DiscoveryFlagException | DiscoveryException | IllegalArgumentException e) {
            return List.of(new Finding("forget-cluster", Severity.ERROR, String.valueOf(e.getMessage()), ""));
        }
    }

    private ExitCode told(boolean json, List<Finding> findings) {
        output.print(json ? FindingText.json(findings) : FindingText.lines(findings));
        output.flush();
        return Doctor.worst(findings) == Severity.ERROR ? ExitCode.START_FAILED : ExitCode.CLEAN;
    }
}
