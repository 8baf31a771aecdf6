// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.FlagValue;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.server.flags.RaftTimes;
import org.rqlite.server.flags.Remarks;
import org.rqlite.server.flags.Validation;
import org.rqlite.store.StoreConfig;

/// The flags of an embedded node, checked.
///
/// @param line as the parts of a node read it
/// @param servesHttp whether an address for the HTTP API was given
record Flags(CommandLine line, boolean servesHttp) {
    private static final System.Logger LOG = System.getLogger(Flags.class.getName());
    private static final Set<String> OF_PROCESS = Set.of(
            "version",
            "check",
            "log-format",
            "raft-log-level",
            "cpu-profile",
            "mem-profile",
            "trace-profile",
            "raft-remove-shutdown");
    // the other flags of HTTPS also serve a node that joins by the URL of another
    private static final String OF_HTTP = "http-(adv-addr|allow-origin|verify-.*)|write-queue-.*";
    private static final String OF_CLUSTER =
            "raft-(adv-)?addr|raft-non-voter|join.*|disco-.*|bootstrap-.*|node-(?!id).*";
    private static final Set<FlagValue> OFF =
            Set.of(new FlagValue.Toggle(false), new FlagValue.Whole(0), new FlagValue.Word(""));
    private static final Map<String, String> JARS = Map.of(
            "dns", "rqlite-disco-dns",
            "dns-srv", "rqlite-disco-dnssrv",
            "consul-kv", "rqlite-disco-consul",
            "etcd-kv", "rqlite-disco-etcd");

    /// @param modes the discovery modes that the application has
    /// @throws NodeException with all that is wrong
    static Flags check(List<String> words, Path directory, Set<String> modes) {
        var given = parse(words);
        var servesHttp = given.given().contains("http-addr");
        var line = new CommandLine(
                given.values(),
                given.given(),
                List.of(directory.toAbsolutePath().toString()));
        if (!servesHttp) line = line.with("http-addr", "localhost:0"); // an address that equals no other
        var problems = new ArrayList<>(misplaced(given, words));
        problems.addAll(Validation.problems(line, modes));
        problems.addAll(RaftTimes.problems(line));
        if (!line.dataFolder().equals(line.rest().getFirst()))
            problems.add("the name of the data directory ends with a blank");
        var mode = line.word("disco-mode");
        if (JARS.containsKey(mode) && !modes.contains(mode))
            problems.add("the discovery mode " + mode + " needs the dependency org.rqlite:" + JARS.get(mode));
        if (!problems.isEmpty()) throw new NodeException(String.join("; ", problems));
        Remarks.noMeaning(line).forEach(remark -> LOG.log(Level.WARNING, remark));
        Remarks.invisible(line).forEach(remark -> LOG.log(Level.WARNING, remark));
        var alone = line.values().entrySet().stream()
                .noneMatch(flag -> flag.getKey().matches(OF_CLUSTER) && !OFF.contains(flag.getValue()));
        return new Flags(alone ? line.with("raft-addr", StoreConfig.Addresses.NOWHERE) : line, servesHttp);
    }

    /// Whether the node has no node-to-node port.
    boolean isAlone() {
        return line.word("raft-addr").equals(StoreConfig.Addresses.NOWHERE);
    }

    private static CommandLine parse(List<String> words) {
        return switch (FlagParser.parse(words)) {
            case ParseOutcome.Parsed(var line) -> line;
            case ParseOutcome.Misused(var message) -> throw new NodeException(message.replace("\n", "; "));
            case ParseOutcome.HelpWanted _ ->
                throw new NodeException("an embedded node has no -help: see rqlited -help");
        };
    }

    private static List<String> misplaced(CommandLine line, List<String> words) {
        var problems = new ArrayList<String>();
        // the word is not repeated, since it may be a misplaced password
        if (!line.rest().isEmpty()) {
            problems.add("a word among the flags is no flag: "
                    + Remarks.swallowed(line, words)
                            .orElse("give each flag and each value as a word of its own, and no data directory"));
        }
        for (var name : line.given()) {
            if (OF_PROCESS.contains(name))
                problems.add("-" + name + " concerns the whole process, which belongs to the application");
            if (name.matches(OF_HTTP) && !line.given().contains("http-addr"))
                problems.add("-" + name + " requires -http-addr");
        }
        return problems;
    }
}
