// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.text;

import java.util.function.UnaryOperator;

/// Environment variables in settings, `$NAME` or `${NAME}`, by the rules of Go's `os.Expand`.
public final class Variables {
    /// The environment of this process; a variable that is not set is empty.
    public static final UnaryOperator<String> ENVIRONMENT =
            name -> System.getenv().getOrDefault(name, "");

    private static final String SPECIAL = "*#$@!?-0123456789"; // variables of one letter

    private Variables() {}

    /// Replaces the variables in a text with their values.
    public static String expand(String text, UnaryOperator<String> environment) {
        var expanded = new StringBuilder();
        var at = 0;
        while (at < text.length()) {
            var letter = text.charAt(at++);
            if (letter != '$' || at == text.length()) {
                expanded.append(letter);
                continue;
            }
            var end = end(text, at);
            if (end == at) expanded.append(letter); // begins no name
            else expanded.append(environment.apply(name(text.substring(at, end))));
            at = end;
        }
        return expanded.toString();
    }

    /// @param at behind the dollar sign
    /// @return behind the variable; `at` if there is none
    private static int end(String text, int at) {
        var first = text.charAt(at);
        if (first == '{') {
            var close = text.indexOf('}', at);
            return close < 0 ? at + 1 : close + 1; // an open brace is dropped
        }
        if (SPECIAL.indexOf(first) >= 0) return at + 1;
        var end = at;
        while (end < text.length() && isOfName(text.charAt(end))) end++;
        return end;
    }

    private static String name(String variable) {
        if (!variable.startsWith("{")) return variable;
        return variable.endsWith("}") ? variable.substring(1, variable.length() - 1) : "";
    }

    private static boolean isOfName(char letter) {
        return letter == '_'
                || (letter >= '0' && letter <= '9')
                || (letter >= 'a' && letter <= 'z')
                || (letter >= 'A' && letter <= 'Z');
    }
}
