// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.rqlite.shell.failure.ShellException;

/// Writes a file whole or not at all (H6).
public final class WholeFile {
    private WholeFile() {}

    public interface Content {
        /// Writes and flushes everything, and leaves the stream open.
        void writeTo(OutputStream out) throws IOException;
    }

    /// A file that exists keeps its permissions, and a link stays a link. A device or a pipe is written directly.
    public static void write(Path file, Content content) {
        try {
            var descriptor = file.toString().matches("/dev/(std.*|fd/.*)|/proc/.*");
            if (descriptor || (Files.exists(file) && !Files.isRegularFile(file))) {
                try (var out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
                    content.writeTo(out);
                }
            } else {
                replace(Files.exists(file) ? file.toRealPath() : file.toAbsolutePath(), content);
            }
        } catch (IOException e) {
            throw ShellException.cannot("write " + file, e);
        }
    }

    private static void replace(Path file, Content content) throws IOException {
        if (Files.exists(file) && !Files.isWritable(file)) throw new AccessDeniedException(file.toString());
        var partial = file.resolveSibling(".rqlite-" + UUID.randomUUID() + ".tmp");
        try {
            try (var channel = FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                if (Files.exists(file)) Files.setPosixFilePermissions(partial, Files.getPosixFilePermissions(file));
                content.writeTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            try (var directory = FileChannel.open(file.resolveSibling("."))) {
                directory.force(true);
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
