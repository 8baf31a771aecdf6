// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rqlite.shell.failure.ShellException;

/// The arguments of a dot-command, taken word by word. A word with blanks stands in single or double quotes.
public final class Words {
    private static final Pattern WORD = Pattern.compile("(--[\\w-]+=)?(?:\"([^\"]*)\"|'([^']*)'|(\\S+))(?:\\s+|$)");

    private String rest;

    public Words(String text) {
        rest = text.strip();
    }

    /// A file name in which `~/` stands for the home directory.
    public static Path path(String name) {
        try {
            return Path.of(name.startsWith("~/") ? System.getProperty("user.home") + name.substring(1) : name);
        } catch (InvalidPathException e) {
            throw new ShellException("invalid file name: " + e.getMessage());
        }
    }

    /// What has not been taken, as it was typed.
    public String rest() {
        return rest;
    }

    /// Takes a word; empty at the end.
    public String next() {
        var word = WORD.matcher(rest);
        if (!word.lookingAt()) return "";
        rest = rest.substring(word.end());
        return IntStream.rangeClosed(1, 4)
                .mapToObj(word::group)
                .filter(Objects::nonNull)
                .collect(Collectors.joining());
    }

    /// Takes all that is left as one argument, which therefore needs no quotes.
    String last() {
        var all = rest;
        var word = next();
        return rest.isEmpty() ? word : all;
    }

    /// The same, if it must be there.
    String required(String what) {
        var word = last();
        if (word.isEmpty()) throw new ShellException("please specify " + what);
        return word;
    }
}
