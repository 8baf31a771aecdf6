// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.OverloadedException;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.store.KeptChanges;

/// Reads the change files from one index on. It holds one open file and one part.
final class ChangeCursor implements KeptChanges {
    private static final System.Logger LOG = System.getLogger(ChangeCursor.class.getName());

    private final ChangeFolder folder;
    private final IntConsumer memory;
    private long index; // all up to it is told
    private @Nullable Open open;
    private long offset; // of the next frame in the open file
    private long soundSize; // where its last whole entry ends
    private long soundThrough;

    private record Open(ChangeFile file, DataInputStream in) {}

    ChangeCursor(ChangeFolder folder, long after, IntConsumer memory) {
        this.folder = folder;
        this.index = after;
        this.memory = memory;
    }

    @Override
    public Item next() {
        while (true) {
            if (index >= folder.applied()) return new End(index);
            var item = open == null ? find() : read(open);
            if (item.isPresent()) return item.get();
        }
    }

    private Optional<Item> find() {
        var file = folder.continuing(index);
        if (file.isEmpty()) {
            var gap = new Gap(index + 1, folder.gapEnd(index));
            if (gap.last() == index) throw missing();
            index = gap.last();
            return Optional.of(gap);
        }
        try {
            open = new Open(file.get(), ChangeFile.read(file.get().path(), 0));
        } catch (IOException e) {
            if (Files.exists(file.get().path()))
                throw new OverloadedException("cannot open a change file, try again: " + e.getMessage());
            file.get().endAt(0, file.get().after());
        }
        offset = 0;
        soundSize = 0;
        soundThrough = file.get().after();
        return Optional.empty();
    }

    private Optional<Item> read(Open from) {
        var extent = from.file().extent();
        if (offset >= extent.size()) {
            if (offset > soundSize) throw missing(); // another reader has found damage within this entry
            index = Math.max(index, extent.through());
            if (!extent.growing()) close();
            return Optional.empty();
        }
        try {
            return readFrame(from.in());
        } catch (IOException | EntryFormatException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    () -> "a change file is damaged, its changes will be fetched from another member file="
                            + from.file().path() + " error=" + e);
            from.file().endAt(soundSize, soundThrough);
            throw missing();
        }
    }

    private Optional<Item> readFrame(DataInputStream in) throws IOException {
        var frame = Frame.read(in);
        var item = Optional.<Item>empty();
        if (frame.index() > index && frame.size() > 0) {
            memory.accept(frame.size());
            item = Optional.of(
                    new Part(frame.index(), frame.timeMillis(), ChangeCodec.decode(frame.content(in)), frame.more()));
        } else {
            in.skipNBytes(frame.size());
        }
        offset += Frame.HEAD_BYTES + frame.size();
        if (frame.more()) return item;
        soundSize = offset;
        soundThrough = frame.index();
        index = Math.max(index, frame.index());
        return item;
    }

    private OverloadedException missing() {
        return new OverloadedException("this node is fetching the changes after index " + index
                + " from another member: try again, or ask another node");
    }

    @Override
    public void close() {
        try {
            if (open != null) open.in().close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "closing a change file failed", e);
        }
        open = null;
    }
}
