// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.HexFormat;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.ShellException;

/// Text on its way out, in UTF-8. For a terminal, every control character but newline and tab is escaped, so only
/// [#styled] and [#control] can drive it (H5). A failure to write is a [ShellException].
public final class Output extends Writer {
    private final Writer target;
    private final Device device;

    public enum Device {
        FILE,
        TERMINAL,
        COLOR_TERMINAL
    }

    public enum Style {
        PLAIN(""),
        HEADER("1;36"),
        FAINT("2"),
        ERROR("31");

        private final String code;

        Style(String code) {
            this.code = code;
        }
    }

    public Output(OutputStream target, Device device) {
        this.target = new BufferedWriter(new OutputStreamWriter(target, UTF_8), 1 << 16);
        this.device = device;
    }

    /// The text with control characters and marks of direction made visible.
    public static String escaped(String text) {
        var safe = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            var reorders = (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
            if (c == '\n' || c == '\t' || !(Character.isISOControl(c) || reorders)) safe.append(c);
            else if (c == '\r') safe.append("\\r");
            else if (c < ' ') safe.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
            else safe.append("\\u").append(HexFormat.of().toHexDigits(c));
        }
        return safe.toString();
    }

    public Device device() {
        return device;
    }

    public boolean isTerminal() {
        return device != Device.FILE;
    }

    public Output text(String text) {
        return control(isTerminal() ? escaped(text) : text);
    }

    public Output line(String text) {
        return text(text).control("\n");
    }

    public Output styled(Style style, String text) {
        if (device != Device.COLOR_TERMINAL || style == Style.PLAIN) return text(text);
        return control("\033[" + style.code + "m").text(text).control("\033[0m");
    }

    Output control(String sequence) {
        try {
            target.write(sequence);
            return this;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void write(char[] characters, int offset, int length) {
        text(new String(characters, offset, length));
    }

    @Override
    public void flush() {
        try {
            target.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        try {
            target.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static ShellException failure(IOException cause) {
        var reason = ShellException.reason(cause);
        return new ShellException(
                reason.equals("Broken pipe") ? Failure.BROKEN_PIPE : Failure.OUTPUT,
                "cannot write the output: " + reason);
    }
}
