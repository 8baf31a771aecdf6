// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// One file with all changes of a range of entries. Its name begins with the index before the range. Any
/// thread.
final class ChangeFile {
    private static final Pattern NAME = Pattern.compile("([0-9]{18})-[0-9]+\\.changes");

    private final Path path;
    private final long after;
    private volatile Extent extent;
    private volatile boolean damaged; // behind its extent

    /// The part of a file that may be read. It ends with a whole entry.
    ///
    /// @param through the last index of the range
    /// @param timeMillis of its last change
    /// @param growing whether further entries are appended
    record Extent(long size, long through, long timeMillis, boolean growing) {}

    ChangeFile(Path path, long after, Extent extent) {
        this.path = path;
        this.after = after;
        this.extent = extent;
    }

    /// A name that no file in the folder has. A number tells files apart that begin at the same index.
    static Path newName(Path folder, long after) {
        for (var number = 0; ; number++) {
            var name = folder.resolve(String.format(Locale.ROOT, "%018d-%d.changes", after, number));
            if (!Files.exists(name)) return name;
        }
    }

    /// Opens a file that a start has found, and cuts it back to the snapshot (C3).
    ///
    /// @return empty if nothing of it is of use
    static Optional<ChangeFile> recover(Path path, long clean) throws IOException {
        var name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) return Optional.empty();
        var after = Long.parseLong(name.group(1));
        var size = Files.size(path);
        var marked = lastMark(path, size).filter(mark -> mark.index() <= clean);
        var extent = marked.isPresent()
                ? new Extent(size, marked.get().index(), marked.get().timeMillis(), false)
                : cut(path, after, clean);
        return extent.through() > after ? Optional.of(new ChangeFile(path, after, extent)) : Optional.empty();
    }

    private static Optional<Frame> lastMark(Path path, long size) {
        try (var in = read(path, Math.max(0, size - Frame.HEAD_BYTES))) {
            return Optional.of(Frame.read(in)).filter(frame -> frame.size() == 0);
        } catch (IOException _) { // the file ends with changes, or is torn
            return Optional.empty();
        }
    }

    /// Keeps the whole and sound entries of a file up to an index, ends it with a mark, and forces it.
    static Extent cut(Path path, long after, long limit) throws IOException {
        var kept = new Extent(0, after, 0, false);
        try (var in = read(path, 0)) {
            for (var offset = 0L; kept.through() < limit; ) {
                var next = soundFrame(in);
                if (next.isEmpty()) break;
                var frame = next.get();
                offset += Frame.HEAD_BYTES + frame.size();
                if (frame.index() > limit) kept = new Extent(kept.size(), limit, kept.timeMillis(), false);
                else if (!frame.more())
                    kept = new Extent(offset, frame.index(), Math.max(frame.timeMillis(), kept.timeMillis()), false);
            }
        }
        // the mark first, so that a crash in between leaves the file with the same range
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(kept.size());
            file.write(Frame.mark(kept.through(), kept.timeMillis()));
            file.setLength(file.getFilePointer());
            file.getFD().sync();
        }
        return new Extent(kept.size() + Frame.HEAD_BYTES, kept.through(), kept.timeMillis(), false);
    }

    private static Optional<Frame> soundFrame(DataInputStream in) {
        try {
            var frame = Frame.read(in);
            var _ = frame.content(in);
            return Optional.of(frame);
        } catch (IOException _) { // the end of the file, or of its sound part
            return Optional.empty();
        }
    }

    /// A stream and no channel, so that an interrupt does not pass for damage.
    static DataInputStream read(Path path, long offset) throws IOException {
        var in = new FileInputStream(path.toFile());
        try {
            in.skipNBytes(offset);
            return new DataInputStream(new BufferedInputStream(in));
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    Path path() {
        return path;
    }

    long after() {
        return after;
    }

    Extent extent() {
        return extent;
    }

    boolean isDamaged() {
        return damaged;
    }

    /// Whether it has the entry after an index.
    boolean continues(long index) {
        return after <= index && index < extent.through();
    }

    synchronized void extend(Extent next) {
        if (!damaged) extent = next;
    }

    /// Gives up what lies behind a sound part.
    synchronized void endAt(long size, long through) {
        damaged = true;
        if (size <= extent.size()) extent = new Extent(size, through, extent.timeMillis(), false);
    }
}
