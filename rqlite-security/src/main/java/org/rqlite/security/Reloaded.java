// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.rqlite.api.TextEncoding;

/// What some files say, read anew when they change.
///
/// Contents are compared, not times, so links that are swapped and files that are renamed count as well. Any thread may
/// ask; one at a time looks.
///
/// @param <T> what is made of the files
public final class Reloaded<T> implements Supplier<T> {
    private static final System.Logger LOG = System.getLogger(Reloaded.class.getName());
    private static final int BYTES_MAX = 4 << 20;

    private final String name;
    private final List<Path> watched;
    private final Parser<T> parser;
    private volatile T value;
    private volatile String fault = "";
    private Map<Path, String> accepted; // by who looks, as the next two
    private Map<Path, String> seen;
    private String suspected = "";

    /// Makes a value of texts.
    ///
    /// @param <T> the value
    @FunctionalInterface
    public interface Parser<T> {
        /// Parses them.
        ///
        /// @throws SecurityFileException if they cannot be used
        T parse(Map<Path, String> texts);

        /// The same for files that have changed.
        default T replace(T old, Map<Path, String> texts) {
            return parse(texts);
        }

        /// The text of a file that is neither in UTF-8 nor in UTF-16.
        ///
        /// @throws SecurityFileException unless the encoding does not matter
        default String undecodable(Path file, byte[] bytes) {
            throw new SecurityFileException(file, "is not a text file in UTF-8: save it as UTF-8");
        }
    }

    private Reloaded(String name, List<Path> watched, Parser<T> parser, Map<Path, String> texts) {
        this.name = name;
        this.watched = watched;
        this.parser = parser;
        this.value = parser.parse(texts);
        this.accepted = texts;
        this.seen = texts;
    }

    /// Reads the files for the first time. What comes through a pipe is read only now.
    ///
    /// @param name of what they hold, for the log
    /// @throws SecurityFileException if they cannot be used
    public static <T> Reloaded<T> read(String name, List<Path> files, Parser<T> parser) {
        var texts = new HashMap<Path, String>();
        for (var file : files) texts.computeIfAbsent(file, _ -> text(file, parser));
        return new Reloaded<>(name, files.stream().filter(Files::isRegularFile).toList(), parser, texts);
    }

    /// The last value that was good.
    @Override
    public T get() {
        return value;
    }

    /// Whether the files hold something now that cannot be used.
    public boolean isBroken() {
        return !fault.isEmpty();
    }

    /// Looks for a change. It counts once two looks in a row have seen it: files are not written in one moment.
    public void look() {
        try {
            var texts = new HashMap<>(accepted);
            for (var file : watched) texts.put(file, text(file, parser));
            var settled = texts.equals(seen);
            seen = texts;
            if (!settled) return;
            if (texts.equals(accepted)) suspected = "";
            if (texts.equals(accepted) && !isBroken()) return;
            value = parser.replace(value, texts);
            accepted = texts;
            fault = "";
            LOG.log(Level.INFO, "reloaded " + name + " files=" + watched);
        } catch (SecurityFileException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    private void failed(String why) {
        if (why.equals(suspected) && !why.equals(fault)) {
            fault = why;
            LOG.log(Level.ERROR, "keeping the " + name + " read before: " + why);
        }
        suspected = why;
    }

    private static String text(Path file, Parser<?> parser) {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw new SecurityFileException(file, "is larger than 4 MB: check the path");
            try {
                return TextEncoding.decode(bytes);
            } catch (CharacterCodingException _) {
                return parser.undecodable(file, bytes);
            }
        } catch (NoSuchFileException _) {
            throw new SecurityFileException(file, "does not exist");
        } catch (AccessDeniedException _) {
            throw new SecurityFileException(
                    file, "is not readable: give read permission to the user that runs the node");
        } catch (IOException e) {
            throw new SecurityFileException(file, "cannot be read: " + e.getMessage());
        }
    }
}
