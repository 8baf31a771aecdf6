// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.stream.Collectors;

/// The text of `-help`, laid out as by Go's `flag` package.
public final class Usage {
    private static final String HEAD = """

            rqlite is a relational database that stays up: SQLite on every node, kept the same by Raft.

            Visit https://www.rqlite.io to learn more.

            Usage: rqlited [flags] <data directory>
                   rqlited doctor [flags] <data directory>     says what keeps a node from starting or from the others
                   rqlited hash-password                       makes a bcrypt hash for the file of -auth
                   rqlited recover [flags] <data directory>    goes on alone when most nodes, or the database, are lost
                   rqlited backup verify <file or URL>         checks a backup, and prints its tables and rows
            """;
    private static final String BRIEF = """
            Usage: rqlited [flags] <data directory>
            A node of its own at localhost:4001: rqlited data
            One of three: rqlited -raft-addr host1:4002 -http-addr host1:4001 -bootstrap-expect 3 -join host1:4002,host2:4002,host3:4002 data
            All flags and commands: rqlited -help
            """;

    private Usage() {}

    /// What the program is, then every flag.
    ///
    /// @return several lines, each ended
    public static String text() {
        return FlagTable.sorted().stream().map(Usage::entry).collect(Collectors.joining("", HEAD, ""));
    }

    /// What somebody needs who has mistyped a command line.
    ///
    /// @return four lines, each ended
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
            case Support.NotBuilt _ -> " [not built yet]";
            case Support.NoMeaning _ -> " [no effect]";
        };
    }
}
