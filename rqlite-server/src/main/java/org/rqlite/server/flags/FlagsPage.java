// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.stream.Collectors;

/// The reference page `docs/reference/flags.md`, made from the table; a test compares it with the file.
final class FlagsPage {
    private static final String HEAD = """
            # Flags

            <!-- Generated from FlagTable in rqlite-server. A test compares the two, and -Dflags.rewrite regenerates this file. -->

            ```
            rqlited [flags] <data directory>
            ```

            A flag starts with one or two dashes and is written as `-name value` or `-name=value`. A switch is written as `-name`
            or `-name=false`, never as `-name false`. Durations are written as `1h30m`, `1.5s` or `50ms`. If a flag is repeated, its
            last value is used. Flags must come before the data directory. [Commands](commands.md) describes the other commands of
            `rqlited` and the environment variables.

            `rqlited` recognizes every flag of rqlite 10, and the flags of rqlite 7 that rqlite 10 dropped. The *state* column has
            these values:

            - **works**: The flag works as described.
            - **no effect**: The flag is accepted with a warning and ignored, for the reason given.
            """;

    private FlagsPage() {}

    static String text() {
        return FlagTable.GROUPS.stream().map(FlagsPage::chapter).collect(Collectors.joining("", HEAD, ""));
    }

    private static String chapter(FlagGroup group) {
        var head = "\n## %s\n\n| flag | type | default | description | state |\n| --- | --- | --- | --- | --- |\n"
                .formatted(group.title());
        return group.flags().stream().map(FlagsPage::row).collect(Collectors.joining("", head, ""));
    }

    private static String row(Flag flag) {
        var type = flag.type() == FlagType.BOOL ? "switch" : flag.type().placeholder();
        var initial = flag.initial().isEmpty() ? "" : "`" + flag.initial() + "`";
        return "| `-%s` | %s | %s | %s | %s |\n"
                .formatted(flag.name(), type, initial, flag.help().replace("|", "\\|"), state(flag));
    }

    private static String state(Flag flag) {
        return switch (flag.support()) {
            case Support.Built _ -> "works";
            case Support.Renamed(var name) -> "works, sets `-" + name + "`";
            case Support.NoMeaning(var reason) -> "no effect: " + reason.replace("|", "\\|");
        };
    }
}
