// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;

/// A file that can be read several times. What comes from a pipe is first copied to a temporary file, which takes at
/// most half of the free space.
///
/// @param name as the user has given it
public record InputFile(Path name, Path path, long size) implements AutoCloseable {
    public static InputFile of(Path name, Interrupt interrupt) throws IOException {
        try (var in = Files.newInputStream(name)) {
            if (Files.isRegularFile(name)) return new InputFile(name, name, Files.size(name));
            var copy = Files.createTempFile("rqlite", ".input");
            copy.toFile().deleteOnExit();
            try (var out = Files.newOutputStream(copy)) {
                long room = copy.toFile().getUsableSpace() / 2;
                long size = 0;
                var buffer = new byte[1 << 16];
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    interrupt.check();
                    size += count;
                    if (size > room) throw new IOException("its copy takes more than half of the free space in TMPDIR");
                    out.write(buffer, 0, count);
                }
                return new InputFile(name, copy, size);
            } catch (IOException | ShellException e) {
                Files.delete(copy);
                throw e;
            }
        }
    }

    public InputStream open() throws IOException {
        return Files.newInputStream(path);
    }

    /// The first bytes, each as one character.
    public String head(int count) throws IOException {
        try (var in = open()) {
            return new String(in.readNBytes(count), ISO_8859_1);
        }
    }

    @Override
    public void close() throws IOException {
        if (!path.equals(name)) Files.delete(path);
    }
}
