// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.stream.Collectors;

/// The text of `-help`, laid out as by Go's `flag` package.
public final class Usage {
    private static final String HEAD = """

            rqlite is a distributed relational database. Every node holds a copy of a SQLite database, replicated by Raft.

            Visit https://www.rqlite.io to learn more.

            Usage: rqlited [flags] <data directory>
                   rqlited doctor [flags] <data directory>     check that a node can start and reach the other nodes
                   rqlited hash-password                       print a bcrypt hash for the -auth file
                   rqlited log [options] <data directory>      list the entries in the Raft log of a stopped node
                   rqlited recover [flags] <data directory>    create a one-node cluster after losing a majority or the database
                   rqlited backup list <file or URL>           list the stored backups
                   rqlited backup restore [options] <backup>   restore single tables into a running cluster
                   rqlited backup resume [options] <cluster>   let a cluster whose restore failed make backups again
                   rqlited backup verify <file or URL>         verify a backup and print its tables with their row counts
            """;
    private static final String BRIEF = """
            Usage: rqlited [flags] <data directory>
            To start a single node at localhost:4001: rqlited data
            To start one of three nodes: rqlited -raft-addr host1:4002 -http-addr host1:4001 -bootstrap-expect 3 -join host1:4002,host2:4002,host3:4002 data
            To list all flags and commands: rqlited -help
            """;

    private Usage() {}

    /// The full help text: a description of the program, its commands, and every flag.
    ///
    /// @return several lines, each with a line terminator
    public static String text() {
        return FlagTable.sorted().stream().map(Usage::entry).collect(Collectors.joining("", HEAD, ""));
    }

    /// The short help text that follows an error in the command line.
    ///
    /// @return four lines, each with a line terminator
    public static String brief() {
        return BRIEF;
    }

    private static String entry(Flag flag) {
        var placeholder = flag.type().placeholder();
        return "  -%s%s%n    \t%s%s%s%n"
                .formatted(
                        flag.name(),
                        placeholder.isEmpty() ? "" : " " + placeholder,
                        flag.help(),
                        flag.initialValue().defaultNote(),
                        supportNote(flag));
    }

    private static String supportNote(Flag flag) {
        return switch (flag.support()) {
            case Support.Built _, Support.Renamed _ -> "";
            case Support.NoMeaning _ -> " [no effect]";
        };
    }
}
