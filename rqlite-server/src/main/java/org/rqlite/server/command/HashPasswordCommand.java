// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import org.rqlite.api.TextEncoding;
import org.rqlite.security.Password;
import org.rqlite.server.process.ExitCode;

/// `rqlited hash-password`: a bcrypt hash for the credentials file.
///
/// @param arguments behind the word
/// @param output takes the hash
/// @param error takes what is wrong
record HashPasswordCommand(List<String> arguments, PrintStream output, PrintStream error) {
    private static final int INPUT_MAX = 1024;
    private static final String USAGE = """
            usage: rqlited hash-password [< FILE]

            Prints a bcrypt hash to use in place of a password in the -auth file. It prompts for the password on a
            terminal, or reads the first line of standard input. It takes no argument, which other users could see.
            """;

    ExitCode run() {
        if (!arguments.isEmpty()) {
            var help = arguments.getFirst().matches("--?h(elp)?");
            (help ? output : error).print(USAGE);
            return help ? ExitCode.CLEAN : ExitCode.USAGE;
        }
        try {
            var password = read();
            output.println(Password.hash(password, new SecureRandom())
                    .orElseThrow(() -> new IOException("a password must be 1 to 72 bytes long")));
            return ExitCode.CLEAN;
        } catch (CharacterCodingException _) {
            error.println("fatal: the password is not valid UTF-8");
        } catch (IOException e) {
            error.println("fatal: " + e.getMessage());
        }
        return ExitCode.START_FAILED;
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 has none without a terminal
    private static String read() throws IOException {
        var console = System.console();
        if (console == null) return firstLine();
        var password = console.readPassword("password: ");
        if (password == null) return "";
        if (!Arrays.equals(password, console.readPassword("again: "))) throw new IOException("the passwords differ");
        return new String(password);
    }

    /// Does not wait for the end of the input: that may be a terminal.
    private static String firstLine() throws IOException {
        var line = new ByteArrayOutputStream();
        for (var next = System.in.read(); next >= 0 && next != '\n' && line.size() < INPUT_MAX; next = System.in.read())
            line.write(next);
        return TextEncoding.decode(line.toByteArray()).lines().findFirst().orElse("");
    }
}
