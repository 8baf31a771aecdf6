// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.rqlite.api.TextEncoding;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;

/// Finds out how a text is encoded.
public final class Encodings {
    /// Stands for bytes that are no character. Unicode keeps it out of texts, unlike U+FFFD.
    public static final char MALFORMED = 0xffff;

    private static final char BYTE_ORDER_MARK = 0xfeff;
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "PK\3\4", "is a workbook or a ZIP archive: save the sheet as CSV",
            "\320\317\021\340", "is an Excel workbook: save the sheet as CSV",
            "\037\213", "is compressed: unpack it with gunzip",
            "SQLite format 3\0", "is a database: .restore replaces all data with it");

    private Encodings() {}

    /// The first lines that have such characters; zero for none.
    private record Findings(long malformed, long beyondAscii) {}

    /// Reads UTF-8 or UTF-16, whichever the first bytes show.
    public static BufferedReader reader(InputStream source) throws IOException {
        var head = source.readNBytes(2);
        return reader(new SequenceInputStream(new ByteArrayInputStream(head), source), unicode(head));
    }

    /// Reads a text without its byte order mark.
    public static BufferedReader reader(InputStream source, Charset charset) throws IOException {
        var decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(MALFORMED));
        var reader = new BufferedReader(new InputStreamReader(source, decoder));
        do reader.mark(1);
        while (reader.read() == BYTE_ORDER_MARK);
        reader.reset();
        return reader;
    }

    private static Charset unicode(byte[] head) {
        return switch (TextEncoding.of(head)) {
            case UTF_8, UTF_8_MARKED -> UTF_8;
            case UTF_16_LITTLE, UTF_16_LITTLE_MARKED -> StandardCharsets.UTF_16LE;
            case UTF_16_BIG, UTF_16_BIG_MARKED -> StandardCharsets.UTF_16BE;
        };
    }

    /// Reads the whole file, and returns an encoding in which all of it is valid.
    ///
    /// @param chosen the name that the user has given, or empty
    public static Charset of(InputFile file, String chosen, Interrupt interrupt) throws IOException {
        var head = file.head(16);
        OTHER_FORMATS.forEach((magic, advice) -> {
            if (head.startsWith(magic)) throw new ShellException(file.name() + " " + advice);
        });
        var marked = head.startsWith("\377\376\0\0") || head.startsWith("\0\0\376\377")
                ? StandardCharsets.UTF_32
                : unicode(head.getBytes(ISO_8859_1));
        var charset = chosen.isEmpty() ? marked : named(chosen);
        var found = scan(file, charset, interrupt);
        if (found.malformed() > 0 && chosen.isEmpty() && charset.equals(UTF_8)) {
            if (found.beyondAscii() > 0) {
                throw new ShellException("line " + found.malformed() + " is not UTF-8, but line " + found.beyondAscii()
                        + " seems to be: correct the line, or name the file's encoding with --encoding");
            }
            charset = named("windows-1252");
            found = scan(file, charset, interrupt);
        }
        if (found.malformed() == 0) return charset;
        throw new ShellException("line " + found.malformed() + " is not valid " + charset
                + ": name the file's encoding with --encoding");
    }

    private static Charset named(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException _) {
            throw new ShellException("unknown encoding '" + name
                    + "': use a name such as UTF-8, ISO-8859-2 or windows-1251, or convert the file with iconv");
        }
    }

    private static Findings scan(InputFile file, Charset charset, Interrupt interrupt) throws IOException {
        long line = 1;
        long malformed = 0;
        long beyondAscii = 0;
        try (var reader = reader(file.open(), charset)) {
            var buffer = new char[1 << 16];
            for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
                interrupt.check();
                for (int i = 0; i < count; i++) {
                    if (buffer[i] == '\n') line++;
                    else if (buffer[i] == MALFORMED) malformed = malformed == 0 ? line : malformed;
                    else if (buffer[i] > 0x7f && beyondAscii == 0) beyondAscii = line;
                }
            }
        }
        return new Findings(malformed, beyondAscii);
    }
}
