// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipFile;
import org.rqlite.engine.sqlite.Extensions;
import org.rqlite.store.StoreException;
import org.rqlite.store.disk.FolderTree;

/// Takes extensions from files, directories and flat archives, as rqlite does.
public final class ExtensionFiles {
    private static final int BLOCK = 512; // of tar

    private final Path folder;
    private final Set<Path> copies = new TreeSet<>();

    private ExtensionFiles(Path folder) {
        this.folder = folder;
    }

    /// Where a node keeps its copies.
    public static Path folder(Path dataFolder) {
        return dataFolder.resolve("extensions");
    }

    /// Copies extensions and loads the copies, so that the originals may change while the node runs.
    ///
    /// @param folder emptied first, unless there are no sources
    /// @throws StoreException if one cannot be read or loaded
    public static Extensions install(List<Path> sources, Path folder) {
        try {
            return load(sources, folder);
        } catch (IOException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Loads extensions for a command that reads a database file, through a temporary directory beside that file.
    public static Extensions beside(Path database, List<Path> sources) throws IOException {
        if (sources.isEmpty()) return Extensions.NONE;
        var temporary = Files.createTempDirectory(database.toAbsolutePath().resolveSibling("."), "rqlite-");
        try {
            return load(sources, folder(temporary));
        } finally {
            FolderTree.delete(temporary);
        }
    }

    private static Extensions load(List<Path> sources, Path folder) throws IOException {
        if (sources.isEmpty()) return Extensions.NONE;
        var real = Files.createDirectories(folder).toRealPath();
        for (var source : sources) {
            if (source.toString().isEmpty())
                throw new IOException("-extensions-path has an empty element: remove its comma");
            if (!Files.exists(source)) throw new IOException("extension path does not exist: " + source);
            if (source.toRealPath().startsWith(real))
                throw new IOException(source + " is where the node keeps its copies of extensions: move it elsewhere");
        }
        for (var old : list(folder)) Files.delete(old);
        var files = new ExtensionFiles(folder.toAbsolutePath());
        for (var source : sources) {
            try {
                files.take(source);
            } catch (IOException | IllegalArgumentException e) {
                var why = e instanceof AccessDeniedException ? "no access to " + e.getMessage() : e.getMessage();
                throw new IOException("cannot take extensions from " + source + ": " + why, e);
            }
        }
        if (files.copies.isEmpty())
            throw new IOException("there is no extension in " + sources + ": correct -extensions-path");
        return Extensions.load(List.copyOf(files.copies));
    }

    /// The files of a directory that are not hidden, sorted.
    static List<Path> list(Path directory) throws IOException {
        try (var all = Files.list(directory)) {
            return all.filter(file -> Files.isRegularFile(file)
                            && !String.valueOf(file.getFileName()).startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private void take(Path source) throws IOException {
        if (Files.isDirectory(source)) {
            for (var file : list(source)) put(String.valueOf(file.getFileName()), Files.readAllBytes(file));
            return;
        }
        var bytes = Files.readAllBytes(source);
        switch (HexFormat.of().formatHex(bytes, 0, Math.min(2, bytes.length))) {
            case "504b" -> unzip(source);
            case "1f8b" -> untar(bytes);
            default -> put(String.valueOf(source.getFileName()), bytes);
        }
    }

    private void unzip(Path source) throws IOException {
        try (var zip = new ZipFile(source.toFile())) {
            for (var entry : zip.stream().toList())
                put(flat("zip", entry.getName()), zip.getInputStream(entry).readAllBytes());
        }
    }

    private void untar(byte[] packed) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            for (var head = in.readNBytes(BLOCK); head.length == BLOCK && head[0] != 0; head = in.readNBytes(BLOCK)) {
                if (!field(head, 257, 5).equals("ustar")) throw new IOException("it is no tar archive: unpack it");
                var size = Integer.parseInt(field(head, 124, 12).strip(), 8);
                var content = in.readNBytes(size);
                if (content.length < size) throw new IOException("the archive is cut off");
                in.skipNBytes(Math.floorMod(-size, BLOCK));
                var type = field(head, 156, 1);
                if (type.equals("x") || type.equals("g")) continue; // attributes
                var name = flat("tar.gz", field(head, 0, 100));
                if (type.isEmpty() || type.equals("0")) put(name, content);
            }
            in.transferTo(OutputStream.nullOutputStream()); // the checksum comes last
        }
    }

    private static String field(byte[] head, int offset, int length) {
        return new String(head, offset, length, UTF_8).replaceFirst("(?s)\0.*", "");
    }

    private static String flat(String kind, String entry) throws IOException {
        var name = entry.replaceFirst("^\\./", "");
        if (name.contains("/") || name.contains("\\"))
            throw new IOException(kind + " file contains subdirectories: pack the libraries alone");
        return name;
    }

    private void put(String name, byte[] content) throws IOException {
        if (!name.isEmpty() && !name.startsWith(".")) copies.add(Files.write(folder.resolve(name), content));
    }
}
