// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.util.ArrayList;
import java.util.List;

/// Takes a command's own options out of its arguments. An option starts with one or two dashes.
final class CommandOptions {
    private final List<String> rest;

    CommandOptions(List<String> arguments) {
        rest = new ArrayList<>(arguments);
    }

    /// Takes out every `-name VALUE` and `-name=VALUE`. A missing value is the empty string.
    List<String> values(String name) {
        var values = new ArrayList<String>();
        for (var words = rest.iterator(); words.hasNext(); ) {
            var word = words.next().replaceFirst("^--", "-");
            if (word.startsWith("-" + name + "=")) {
                words.remove();
                values.add(word.substring(name.length() + 2));
            } else if (word.equals("-" + name)) {
                words.remove();
                var hasValue = words.hasNext();
                values.add(hasValue ? words.next() : "");
                if (hasValue) words.remove();
            }
        }
        return values;
    }

    /// Takes out an option without a value, and returns whether it was there.
    boolean isSet(String name) {
        return rest.removeAll(List.of("-" + name, "--" + name));
    }

    /// The arguments that were not taken.
    List<String> rest() {
        return List.copyOf(rest);
    }
}
