// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The command line for the log, without what may hold secrets: rqlite shows the passwords of an inline
/// `-disco-config` and of a URL to join.
public final class LaunchCommand {
    private static final String SECRET = "disco-config";
    // a password that was not encoded may hold commas, slashes and blanks
    private static final Pattern USER =
            Pattern.compile("(?is)((?:^--?(?:join|cdc-config)=|^|,)(?:https?://)?+)(?:(?!,https?://).)*@");

    private static final Pattern QUERY = Pattern.compile("(?is)(https?://[^?]*\\?).*"); // may hold a token

    private LaunchCommand() {}

    /// As one would write it.
    ///
    /// @param arguments of the process
    /// @return one line
    public static String text(List<String> arguments) {
        return String.join(" ", words(arguments));
    }

    /// The words of it.
    ///
    /// @param arguments of the process
    /// @return the program's name before them
    public static List<String> words(List<String> arguments) {
        return Stream.concat(Stream.of("rqlited"), masked(arguments).stream()).toList();
    }

    static String withoutUsers(String addresses) {
        return USER.matcher(addresses).replaceAll("$1***@");
    }

    static List<String> masked(List<String> arguments) {
        var words = new ArrayList<String>();
        boolean masked = false;
        for (var word : arguments) {
            var name = word.replaceFirst("^--?", "");
            if (masked) words.add("***");
            else if (name.startsWith(SECRET + "=") && word.startsWith("-")) words.add("-" + SECRET + "=***");
            else
                words.add(word.contains(":") ? QUERY.matcher(withoutUsers(word)).replaceFirst("$1***") : word);
            masked = !masked && word.startsWith("-") && name.equals(SECRET);
        }
        return List.copyOf(words);
    }
}
