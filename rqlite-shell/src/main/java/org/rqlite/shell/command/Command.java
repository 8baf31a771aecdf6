// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.rqlite.api.text.NearestName;
import org.rqlite.shell.failure.ShellException;

/// The dot-commands, with their help.
public enum Command {
    BACKUP("FILE", "Write a copy of the database to FILE"),
    BAIL("[on|off]", "Stop a script at its first error"),
    BLOBARRAY("[on|off]", "Show BLOBs as arrays of bytes"),
    BOOT("FILE", "Replace the data of a single node with FILE"),
    CANCEL("ID", "Stop a request that .running lists"),
    CHANGES("[on|off|follow] [TABLE...]", "Show each write's rowid, or follow all changes"),
    CONSISTENCY("[none|weak|linearizable|strong]", "Show or set the consistency level of reads"),
    DUMP("FILE [TABLE,...]", "Write the database or some tables as SQL text"),
    EXIT("", "Leave the shell"),
    EXPORT("FILE TABLE|QUERY", "Write rows as CSV, TSV or JSON Lines"),
    EXPVAR("[KEY]", "Show the counters of this node"),
    EXTENSIONS("", "List the loaded SQLite extensions"),
    FORCEWRITES("[on|off]", "Send every statement through the Raft log"),
    HELP("[COMMAND]", "Show this list, or the options of a command"),
    IMPORT("FILE TABLE", "Read rows from CSV, TSV or JSON Lines"),
    INDEXES("[TABLE]", "Show the definitions of indexes"),
    LEADER("", "Show the leader"),
    MODE("[box|column|csv|json|line|markdown]", "Show or set the layout of results"),
    NODES("[all]", "List the nodes with their roles and their lag"),
    OUTPUT("[FILE]", "Write results to FILE, or to the screen again"),
    PAGER("[on|off]", "Show long results in a pager"),
    QUIT("", "Leave the shell"),
    READ("FILE", "Run the statements and commands in FILE"),
    READY("", "Tell whether this node is ready"),
    REAP("", "Remove old snapshots of this node"),
    REMOVE("NODEID", "Remove a node from the cluster"),
    RESTORE("FILE", "Replace all data with FILE, or load SQL text"),
    RUNNING("", "List the running requests and open transactions"),
    SCHEMA("[TABLE]", "Show the CREATE statements"),
    SHOW("", "Show the settings"),
    SNAPSHOT("[N]", "Take a snapshot on this node"),
    STATUS("[KEY]", "Show the state of this node"),
    STEPDOWN("[NODEID]", "Make another node the leader"),
    SYSDUMP("FILE", "Write the state of all voters to FILE"),
    TABLES("[TABLE]", "List the tables"),
    TIMER("[on|off]", "Show how long each statement takes"),
    VERIFY("", "Compare the databases of all nodes"),
    WATCH("N [STATEMENT]", "Repeat the last query every N seconds");

    private static final int USAGE_WIDTH = 27;

    private final String arguments;
    private final String summary;

    Command(String arguments, String summary) {
        this.arguments = arguments;
        this.summary = summary;
    }

    /// Whether a line that begins an entry is for the shell rather than for SQLite.
    public static boolean isMeant(String line) {
        var text = line.strip();
        return text.startsWith(".") || (text.length() < 6 && text.matches("(?i)(quit|exit|help);?"));
    }

    /// The command that the first word of a line names, with or without its dot.
    public static Optional<Command> of(String line) {
        var word = line.strip().split("[\\s;]", 2)[0];
        return Stream.of(values())
                .filter(each ->
                        each.word().equalsIgnoreCase(word) || each.name().equalsIgnoreCase(word))
                .findFirst();
    }

    static Command require(String line) {
        return of(line).orElseThrow(() -> {
            var word = line.strip().split("\\s", 2)[0];
            var near =
                    NearestName.of(word, Stream.of(values()).map(Command::word).toList());
            return new ShellException("unknown command " + word + ": "
                    + near.map(name -> "did you mean " + name + "?").orElse(".help lists the commands"));
        });
    }

    public String word() {
        return "." + name().toLowerCase(Locale.ROOT);
    }

    public String arguments() {
        return arguments;
    }

    public String summary() {
        return summary;
    }

    String help() {
        var usage = word() + " " + arguments;
        var gap = usage.length() < USAGE_WIDTH
                ? " ".repeat(USAGE_WIDTH - usage.length())
                : "\n" + " ".repeat(USAGE_WIDTH);
        return usage + gap + summary;
    }
}
