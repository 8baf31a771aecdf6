// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.discovery;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.rqlite.api.TextEncoding;
import org.rqlite.api.text.Variables;

/// The text behind `-disco-config`: the flag's own, or a file's, with environment variables put in as Go does.
final class ConfigText {
    private static final int LENGTH_MAX = 1 << 20;

    private ConfigText() {}

    /// @param argument a path, or what is no path that can be read
    /// @param environment value by name; empty if it is not set
    /// @throws IllegalArgumentException if the text is too long, or a file is no text
    static String load(String argument, UnaryOperator<String> environment) {
        if (argument.isEmpty()) return "";
        var text = Variables.expand(read(argument), environment);
        if (text.length() > LENGTH_MAX) throw new IllegalArgumentException("is longer than 1 MB");
        return text;
    }

    // rqlite: what cannot be opened for whatever reason is the text itself
    private static String read(String argument) {
        try {
            var file = Path.of(argument);
            if (!Files.isRegularFile(file) || Files.size(file) > LENGTH_MAX) return argument;
            return TextEncoding.decode(Files.readAllBytes(file));
        } catch (CharacterCodingException _) {
            throw new IllegalArgumentException("is neither in UTF-8 nor in UTF-16: " + argument);
        } catch (IOException | InvalidPathException _) { // then it is no path
            return argument;
        }
    }
}
