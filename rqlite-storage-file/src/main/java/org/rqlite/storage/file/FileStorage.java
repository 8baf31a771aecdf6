// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rqlite.api.storage.Storage;

/// A directory, whose files are written under another name, forced, then renamed. They are their owner's alone.
///
/// @param folder made when the first backup comes
/// @param name of the backup
record FileStorage(Path folder, String name) implements Storage {
    static final String METADATA = "METADATA.json"; // as rqlite writes it, for scripts that read it

    private static final int SUM_LENGTH = 64;
    private static final int PIECE_BYTES = 1 << 20;

    @Override
    public String location(String object) {
        return folder.resolve(object).toString();
    }

    @Override
    public void put(String object, Copy copy) throws IOException {
        put(object, copy, (_, _) -> {});
    }

    @Override
    public void put(String object, Copy copy, Room room) throws IOException {
        Files.createDirectories(folder);
        deleteUnfinished();
        try (var content = Files.newInputStream(copy.file())) {
            write(object, out -> {
                var piece = new byte[PIECE_BYTES];
                for (var left = Files.size(copy.file()); left > 0; left -= PIECE_BYTES) {
                    room.require(folder, left);
                    out.write(piece, 0, content.readNBytes(piece, 0, PIECE_BYTES));
                }
            });
        }
        var time = Files.getLastModifiedTime(folder.resolve(object)).toMillis();
        putText(
                METADATA,
                "{\"id\":\"%s\",\"timestamp\":%s,\"name\":\"%s\"}"
                        .formatted(copy.index(), time, escaped(location(object))));
    }

    private void deleteUnfinished() throws IOException {
        var left = new ArrayList<String>();
        list(found -> {
            if (found.matches(Pattern.quote(unfinished()) + "\\d+")) left.add(found);
        });
        for (var file : left) delete(file);
    }

    // other clusters may write into the same directory
    private String unfinished() {
        return ".upload-" + name + "-";
    }

    private static String escaped(String text) {
        return text.codePoints()
                .mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    @Override
    public void putText(String object, String text) throws IOException {
        Files.createDirectories(folder);
        write(object, out -> out.write(text.getBytes(UTF_8)));
    }

    private interface Writing {
        void to(OutputStream out) throws IOException;
    }

    private void write(String object, Writing content) throws IOException {
        var temporary = Files.createTempFile(folder, unfinished(), "");
        try {
            try (var file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                content.to(Channels.newOutputStream(file));
                file.force(true);
            }
            if (object.endsWith(SUM_SUFFIX)) bind(temporary, object.substring(0, object.lastIndexOf(SUM_SUFFIX)));
            // two files cannot change at once: a crash may leave a backup without a sum, but never with another's
            if (Files.deleteIfExists(folder.resolve(object + SUM_SUFFIX))) forceFolder();
            Files.move(temporary, folder.resolve(object), StandardCopyOption.ATOMIC_MOVE);
            forceFolder();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /// Gives a checksum the time of its backup, by which the two are known to belong together, also in a copy.
    private void bind(Path sum, String object) {
        try {
            Files.setLastModifiedTime(sum, Files.getLastModifiedTime(folder.resolve(object)));
        } catch (IOException _) { // some mounts set no times: the checksum then counts because it is the younger file
        }
    }

    private void forceFolder() throws IOException {
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public Optional<Stored> find(String object) throws IOException {
        try {
            return Optional.of(
                    new Stored(Files.getLastModifiedTime(folder.resolve(object)).toInstant(), sum(object)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Content> get(String object) throws IOException {
        try {
            var sum = sum(object);
            return Optional.of(new Content(Files.newInputStream(folder.resolve(object)), sum));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    // `mv` and `cp -p` keep the time of modification, but not this one
    @Override
    public Optional<Instant> lastChange(String object) throws IOException {
        try {
            return Optional.of(((FileTime) Files.getAttribute(folder.resolve(object), "unix:ctime")).toInstant());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /// The checksum beside a file, unless the file may have been replaced since.
    private Optional<String> sum(String object) throws IOException {
        try (var text = Files.newInputStream(folder.resolve(object + SUM_SUFFIX))) {
            var made = Files.getLastModifiedTime(folder.resolve(object + SUM_SUFFIX));
            var bound = made.equals(Files.getLastModifiedTime(folder.resolve(object)));
            if (!bound && lastChange(object).filter(made.toInstant()::isBefore).isPresent()) return Optional.empty();
            return Optional.of(new String(text.readNBytes(SUM_LENGTH), UTF_8))
                    .filter(sum -> sum.matches("[0-9a-f]{64}"));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public void list(Consumer<String> names) throws IOException {
        if (Files.notExists(folder)) return;
        try (var files = Files.newDirectoryStream(folder, Files::isRegularFile)) {
            for (var file : files) names.accept(String.valueOf(file.getFileName()));
        }
    }

    @Override
    public void delete(String object) throws IOException {
        Files.deleteIfExists(folder.resolve(object));
    }

    @Override
    public void close() {}
}
