// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.rqlite.engine.log.Sections;
import org.rqlite.store.KeptChanges;
import org.rqlite.store.disk.FolderTree;
import org.rqlite.store.disk.ForcedFile;
import org.rqlite.store.disk.FreeSpace;

/// The change files in `DATA/changes`, and the ranges of entries that they cover. Files may overlap, since an
/// entry has the same changes everywhere (C2). What none covers is a *hole* until it is fetched from a member,
/// or is given up and becomes a *gap*. Any thread.
public final class ChangeFolder {
    /// The name of the folder in the data directory.
    public static final String NAME = "changes";

    private static final System.Logger LOG = System.getLogger(ChangeFolder.class.getName());
    private static final long FILE_BYTES_MAX = 16 << 20;
    private static final int FILES_MIN = 8; // so that dropping one leaves most of the changes

    private final Path data;
    private final Path path;
    private final Limits limits;
    private final List<ChangeFile> files = new CopyOnWriteArrayList<>(); // oldest first
    private final ConcurrentSkipListMap<Long, Long> gaps = new ConcurrentSkipListMap<>(); // `through` by `after`
    private final ReentrantLock changing = new ReentrantLock(); // the list of files
    private final AtomicLong dropped = new AtomicLong();
    private volatile CaptureState state;
    private volatile long applied; // moves after the extents of the files
    private volatile long newest;

    /// The room that the files may take (C5).
    ///
    /// @param reserveBytes of the disk, which they must leave free
    public record Limits(long bytesMax, long reserveBytes) {}

    /// The entries above one index, up to and including another.
    public record Range(long after, long through) {}

    private ChangeFolder(Path data, Limits limits, CaptureState state, long applied) {
        this.data = data;
        this.path = data.resolve(NAME);
        this.limits = limits;
        this.state = state;
        this.applied = applied;
    }

    /// Opens the folder, which exists only once something was captured, and cuts it back to the snapshot (C3).
    ///
    /// @param clean the last entry of the snapshot
    /// @param sections of the snapshot's record
    public static ChangeFolder open(Path data, Limits limits, long clean, Sections sections) throws IOException {
        var folder = new ChangeFolder(data, limits, CaptureState.of(sections), clean);
        if (!Files.isDirectory(folder.path)) return folder;
        try (var all = Files.list(folder.path)) {
            for (var path : all.toList()) {
                var file = ChangeFile.recover(path, folder.state.isOn() ? clean : 0);
                if (file.isPresent()) folder.add(file.get());
                else FolderTree.delete(path);
            }
        }
        return folder;
    }

    /// What the record says as of [#applied()].
    public CaptureState state() {
        return state;
    }

    /// The last entry whose changes can be read.
    public long applied() {
        return applied;
    }

    /// An index after which there are no changes.
    public long newest() {
        return newest;
    }

    /// The end of the last gap: a reader that begins there or later misses nothing.
    public long oldest() {
        return gaps.values().stream().reduce(0L, Math::max);
    }

    public long bytes() {
        return files.stream().mapToLong(file -> file.extent().size()).sum();
    }

    /// The number of files that were deleted before the webhook had got them.
    public long dropped() {
        return dropped.get();
    }

    /// Begins to read after an index.
    ///
    /// @param memory is told the size of each part before it is read, and may block or throw
    public KeptChanges read(long after, IntConsumer memory) {
        return new ChangeCursor(this, after, memory);
    }

    /// The first hole within a range.
    public Optional<Range> hole(Range within) {
        var index = within.after();
        while (index < within.through()) {
            var next = Math.max(
                    gapEnd(index),
                    continuing(index).map(file -> file.extent().through()).orElse(index));
            if (next <= index) {
                var end = firstAfter(index).map(ChangeFile::after).orElse(Long.MAX_VALUE);
                if (end > index) return Optional.of(new Range(index, Math.min(end, within.through())));
            }
            index = next;
        }
        return Optional.empty();
    }

    /// Declares the holes within a range to be gaps, because no member has their changes.
    public void giveUp(Range within) {
        for (var hole = hole(within); hole.isPresent(); hole = hole(within))
            gaps.merge(hole.get().after(), hole.get().through(), Math::max);
    }

    /// Deletes the oldest files while nobody needs them, or while they take too much room (C5).
    ///
    /// @param nowMillis the time by which their age is judged
    public void prune(long nowMillis) throws IOException {
        var reached = applied; // a file beyond it belongs to a state that is not published yet
        var now = state;
        prune(extent -> extent.through() > reached
                || waitsForWebhook(extent)
                || (now.hasFeed()
                        && extent.through() > now.feedAfter()
                        && nowMillis - extent.timeMillis() < now.keep().toMillis()));
    }

    private boolean waitsForWebhook(ChangeFile.Extent extent) {
        return state.hasWebhook() && extent.through() > state.delivered();
    }

    private void prune(Predicate<ChangeFile.Extent> isNeeded) throws IOException {
        changing.lock();
        try {
            while (!files.isEmpty()) {
                var file = files.getFirst();
                var extent = file.extent();
                if (extent.growing()
                        || (isNeeded.test(extent) && bytes() <= limits.bytesMax() && hasDiskRoom(fileBytesMax())))
                    return;
                if (waitsForWebhook(extent)) warnOfDrop(file);
                gaps.merge(0L, extent.through(), Math::max);
                files.remove(file);
                Files.deleteIfExists(file.path());
            }
        } finally {
            changing.unlock();
        }
    }

    /// Whether so many more bytes leave the reserve of the disk alone, without which no write is taken.
    boolean hasDiskRoom(long bytes) {
        return FreeSpace.of(data) > limits.reserveBytes() + fileBytesMax() + bytes;
    }

    private void warnOfDrop(ChangeFile file) {
        dropped.incrementAndGet();
        LOG.log(
                Level.ERROR,
                () -> ("dropping the changes up to index %d, which the webhook has not confirmed: repair the webhook,"
                                + " raise -changes-max-size, or free disk space")
                        .formatted(file.extent().through()));
    }

    Path path() {
        return path;
    }

    long fileBytesMax() {
        return Math.min(FILE_BYTES_MAX, limits.bytesMax() / FILES_MIN);
    }

    /// Begins a file for the entries after an index, and makes room for it.
    ChangeFile create(long after) throws IOException {
        changing.lock();
        try {
            var name = Files.createFile(ChangeFile.newName(Files.createDirectories(path), after));
            var file = new ChangeFile(name, after, new ChangeFile.Extent(0, after, 0, true));
            add(file);
            prune(_ -> true);
            return file;
        } finally {
            changing.unlock();
        }
    }

    /// Takes in a fetched file that is forced.
    void adopt(Path fetched, long after, ChangeFile.Extent extent) throws IOException {
        changing.lock();
        try {
            var name = ChangeFile.newName(path, after);
            ForcedFile.rename(fetched, name);
            ForcedFile.forceFolder(data);
            add(new ChangeFile(name, after, extent));
            prune(_ -> true);
        } finally {
            changing.unlock();
        }
    }

    private void add(ChangeFile file) {
        files.add(
                (int) files.stream()
                        .filter(other -> other.after() <= file.after())
                        .count(),
                file);
        if (file.extent().size() > 0) changedAt(file.extent().through());
    }

    /// Puts the names of the files on the disk.
    void force() throws IOException {
        ForcedFile.forceFolder(path);
        ForcedFile.forceFolder(data);
    }

    /// Lets the file that ends at an index grow again, unless it is full.
    Optional<ChangeFile> reopen(long through) {
        changing.lock();
        try {
            var last = files.stream()
                    .filter(file -> file.extent().through() == through
                            && !file.isDamaged()
                            && file.extent().size() < fileBytesMax())
                    .findFirst();
            last.ifPresent(file -> file.extend(new ChangeFile.Extent(
                    file.extent().size(), through, file.extent().timeMillis(), true)));
            return last;
        } finally {
            changing.unlock();
        }
    }

    synchronized void changedAt(long index) {
        newest = Math.max(newest, index);
    }

    void publish(long index, CaptureState next) {
        state = next;
        applied = index;
    }

    /// A file that has the entry after an index.
    Optional<ChangeFile> continuing(long index) {
        return files.stream().filter(file -> file.continues(index)).findFirst();
    }

    /// The first file that has any entry after an index.
    Optional<ChangeFile> firstAfter(long index) {
        return files.stream()
                .filter(file -> file.extent().through() > Math.max(index, file.after()))
                .findFirst();
    }

    /// Where the gap ends that follows an index; that index itself if none follows.
    long gapEnd(long index) {
        return gaps.headMap(index, true).values().stream().reduce(index, Math::max);
    }
}
