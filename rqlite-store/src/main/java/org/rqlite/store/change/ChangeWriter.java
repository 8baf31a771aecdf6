// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Change;
import org.rqlite.store.disk.ForcedFile;

/// Appends the changes of applied entries to the change files. Nothing is forced between snapshots, because a
/// replay writes it again (C3). Only the thread that applies may call.
public final class ChangeWriter implements AutoCloseable {
    private static final int PART_BYTES = 32 << 10; // a part ends with the change that exceeds it

    private final ChangeFolder folder;
    private final Set<Path> unforced = new HashSet<>();
    private @Nullable Open open;
    private ChangeCodec part = new ChangeCodec();
    private long index; // of the entry whose changes are coming
    private long through; // all up to it is written
    private long timeMillis; // of the last change
    private long size; // of the open file

    private record Open(ChangeFile file, OutputStream out) {}

    public ChangeWriter(ChangeFolder folder) {
        this.folder = folder;
        through = folder.applied();
    }

    public ChangeFolder folder() {
        return folder;
    }

    /// Takes the next change.
    ///
    /// @param entry its index
    /// @param entryMillis the time of the entry's last request
    public void add(long entry, long entryMillis, Change change) throws IOException {
        if (entry != index) {
            endEntry();
            prepare();
            index = entry;
            timeMillis = entryMillis;
        } else if (part.size() >= PART_BYTES) {
            write(true);
        }
        part.add(change);
    }

    /// Lets readers have all up to an entry that is applied.
    ///
    /// @param state as of that entry
    public void publish(long applied, CaptureState state) throws IOException {
        endEntry();
        if (state.isOn()) prepare();
        through = applied;
        if (!state.isOn()) endFile();
        else extend(true);
        folder.publish(applied, state);
    }

    /// Goes on behind a snapshot that has taken the database's place.
    public void skipTo(long snapshot, CaptureState state) throws IOException {
        endFile();
        through = snapshot;
        folder.publish(snapshot, state);
    }

    /// Puts all up to an entry on the disk, before a snapshot at that entry lets the log go (C3).
    public void force(long snapshot, CaptureState state) throws IOException {
        if (!state.isOn()) return;
        endEntry();
        prepare();
        through = snapshot;
        append(Frame.mark(through, timeMillis));
        Objects.requireNonNull(open).out().flush();
        for (var path : unforced) {
            try {
                ForcedFile.force(path);
            } catch (NoSuchFileException _) { // it was pruned
            }
        }
        unforced.clear();
        folder.force();
    }

    private void endEntry() throws IOException {
        if (part.size() == 0) return;
        write(false);
        through = index;
        folder.changedAt(index);
    }

    private void write(boolean more) throws IOException {
        var content = part.bytes();
        part = new ChangeCodec();
        append(Frame.head(index, timeMillis, more, content));
        append(content);
    }

    private void append(byte[] bytes) throws IOException {
        Objects.requireNonNull(open).out().write(bytes);
        size += bytes.length;
        unforced.add(open.file().path());
    }

    /// Between two entries: sees to it that a sound file with room is open.
    private void prepare() throws IOException {
        if (open != null && size < folder.fileBytesMax() && !open.file().isDamaged()) return;
        endFile();
        var earlier = folder.reopen(through);
        var file = earlier.isPresent() ? earlier.get() : folder.create(through);
        open = new Open(
                file, new BufferedOutputStream(new FileOutputStream(file.path().toFile(), true), 2 * PART_BYTES));
        size = file.extent().size();
        timeMillis = Math.max(timeMillis, file.extent().timeMillis());
    }

    private void endFile() throws IOException {
        if (open == null) return;
        append(Frame.mark(through, timeMillis));
        extend(false);
        close();
    }

    private void extend(boolean growing) throws IOException {
        Objects.requireNonNull(open).out().flush();
        open.file().extend(new ChangeFile.Extent(size, through, timeMillis, growing));
    }

    @Override
    public void close() throws IOException {
        if (open != null) open.out().close();
        open = null;
    }
}
