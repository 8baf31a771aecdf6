// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rqlite.api.text.NearestName;
import org.rqlite.security.Invisible;

/// Messages about flags that are unsupported or misplaced (A20).
public final class Remarks {
    private Remarks() {}

    /// Reports each given flag that has no effect.
    ///
    /// @param line the flags
    /// @return one warning per flag
    public static List<String> noMeaning(CommandLine line) {
        var withoutTls = Stream.of("node-no-verify", "node-verify-server-name")
                .filter(name ->
                        line.given().contains(name) && line.word("node-cert").isEmpty())
                .map(name -> "-" + name + " has no effect: there is no TLS without -node-cert");
        return Stream.concat(given(line).flatMap(Remarks::idle), withoutTls).toList();
    }

    /// Reports names with characters that their user probably does not see, such as the line end of a file. The
    /// names are used as they are, because a cluster may already have them.
    ///
    /// @param line the flags
    /// @return one warning per flag
    public static List<String> invisible(CommandLine line) {
        return Stream.of(
                        "node-id",
                        "join-as",
                        "disco-key",
                        "http-verify-common-name",
                        "node-verify-common-name",
                        "node-verify-server-name")
                .filter(name -> Invisible.isIn(line.word(name)))
                .map(name -> "-%s %s has a blank at one end or an invisible character, which counts as part of it"
                        .formatted(name, GoText.quote(line.word(name))))
                .toList();
    }

    /// Reports arguments that follow the data directory.
    ///
    /// @param line a command line with such arguments
    /// @param words the whole command line
    /// @return rqlite's message, followed by a hint if the mistake is recognized
    public static String surplus(CommandLine line, List<String> words) {
        var rest = line.rest();
        var text = "arguments after data directory (%s) are not accepted ([%s])"
                .formatted(line.dataFolder(), String.join(" ", LaunchCommand.masked(rest.subList(1, rest.size()))));
        var command = NearestName.of(rest.getFirst(), List.of("doctor", "hash-password", "log", "recover"));
        return swallowed(line, words)
                .or(() -> command.map(name -> "did you mean rqlited " + name + "?"))
                .or(() -> Optional.of("flags stand before it")
                        .filter(_ -> rest.get(1).startsWith("-")))
                .map(cure -> text + ": " + cure)
                .orElse(text);
    }

    /// Detects the value of a switch that was taken for the data directory, as in `-fk false`.
    ///
    /// @param line as it was read
    /// @param words the whole command line
    /// @return a hint with the correct form; empty if there is no such value
    public static Optional<String> swallowed(CommandLine line, List<String> words) {
        var at = words.size() - line.rest().size();
        if (at < 1 || at == words.size()) return Optional.empty();
        var flag = FlagTable.find(words.get(at - 1).replaceFirst("^--?", ""));
        if (flag.filter(found -> found.type() == FlagType.BOOL).isEmpty()) return Optional.empty();
        try {
            FlagType.BOOL.read(words.get(at));
            return Optional.of("write -" + flag.get().name() + "=" + words.get(at));
        } catch (FlagSyntaxException _) { // a directory
            return Optional.empty();
        }
    }

    private static Stream<Flag> given(CommandLine line) {
        return line.given().stream().flatMap(name -> FlagTable.find(name).stream());
    }

    private static Stream<String> idle(Flag flag) {
        return switch (flag.support()) {
            case Support.NoMeaning(var reason) -> Stream.of("-" + flag.name() + " has no effect: " + reason);
            case Support.Built _, Support.Renamed _ -> Stream.empty();
        };
    }
}
