// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.StringJoiner;

/// Cuts a SQL text of any size into parts of whole statements, in memory for one part. Used by one
/// thread.
public final class DumpParts implements AutoCloseable {
    private static final int PART_LENGTH = 1 << 20;
    private static final int STATEMENT_LENGTH_MAX = 64 << 20;
    private static final int MEMORY_PER_CHARACTER = 16; // a statement is copied several times on its way

    private final Path file;
    private final ShellDump dump;
    private final int statementLengthMax;
    private final Reader text;
    private final char[] piece = new char[64 * 1024];
    private String rest = ""; // read, and in no part yet
    private boolean ended;
    private long line = 1;

    private DumpParts(Path file, ShellDump dump, int statementLengthMax) throws IOException {
        this.file = file;
        this.dump = dump;
        this.statementLengthMax = statementLengthMax;
        this.text = Files.newBufferedReader(file, StandardCharsets.UTF_8);
    }

    /// Opens a text.
    ///
    /// @param file in UTF-8
    /// @param memoryBytes the part of the heap that the node may plan with, which limits a statement (I10)
    /// @return at its beginning
    /// @throws IOException if it cannot be read
    public static DumpParts open(Path file, long memoryBytes) throws IOException {
        var lengthMax = Math.clamp(memoryBytes / MEMORY_PER_CHARACTER, PART_LENGTH, STATEMENT_LENGTH_MAX);
        return new DumpParts(file, new ShellDump(), lengthMax);
    }

    /// Opens the same text again, after all of it was read. Only now do the parts create each virtual table in time.
    ///
    /// @return at its beginning
    /// @throws IOException if it cannot be read
    public DumpParts again() throws IOException {
        dump.rewind();
        return new DumpParts(file, dump, statementLengthMax);
    }

    /// The next part.
    ///
    /// @return empty at the end
    /// @throws IOException if the text cannot be read
    public Optional<DumpPart> next() throws IOException {
        var end = 0;
        for (var wanted = PART_LENGTH; end == 0; wanted = Math.min(2 * wanted, statementLengthMax)) {
            read(wanted);
            if (rest.isEmpty()) return Optional.empty();
            end = ended ? rest.length() : SqlScript.endOfWhole(rest);
            if (end == 0 && wanted == statementLengthMax) return Optional.of(tooLong());
        }
        var part = rest.substring(0, end);
        rest = rest.substring(end);
        var begin = line + leadingLines(part);
        line += part.chars().filter(c -> c == '\n').count();
        return Optional.of(DumpText.part(part, begin, dump));
    }

    private void read(int wanted) throws IOException {
        if (ended || rest.length() >= wanted) return;
        var more = new StringJoiner("").add(rest);
        while (!ended && more.length() < wanted) {
            var count = text.read(piece);
            ended = count < 0;
            if (!ended) more.add(new String(piece, 0, count));
        }
        rest = more.toString();
    }

    private static long leadingLines(String part) {
        return part.chars()
                .takeWhile(Character::isWhitespace)
                .filter(c -> c == '\n')
                .count();
    }

    private DumpPart tooLong() {
        var fault = "the statement that begins at line " + line + " has more than " + (statementLengthMax >> 20)
                + " MB: load the database as a file"
                + (statementLengthMax < STATEMENT_LENGTH_MAX ? ", or give all nodes more memory" : "");
        return new DumpPart("", line, false, false, Optional.of(fault));
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
