// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Knows the main file's [PageSum] from checkpoint to checkpoint without reading the file anew. Apply
/// thread only.
final class MainFile {
    private final MainFileReader file;
    private long sum; // of the file as the last finished checkpoint left it
    // what pages add that are in the WAL, taken before a checkpoint that did not finish could write them; empty after
    // one that did
    private final Map<Long, Long> before = new HashMap<>();
    private long lastSum; // what `sumWith` said last
    private long lastSalts; // of the WAL it said it of

    /// @param sum of the file as it is
    MainFile(MainFileReader file, long sum) {
        this.file = file;
        this.sum = sum;
        this.lastSum = sum;
    }

    /// Whether a file, which SQLite does not have open, has its header.
    static boolean isDatabase(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(DatabaseHeader.MAGIC.length), DatabaseHeader.MAGIC);
        }
    }

    /// How many pages a file has, which SQLite does not have open; 0 if there is none.
    static long pages(Path file) throws IOException {
        if (!Files.exists(file)) return 0;
        try (var main = FileChannel.open(file, READ)) {
            return main.size() / PageSum.pageBytes(main::read);
        }
    }

    long bytes() throws IOException {
        return Files.exists(file.file()) ? Files.size(file.file()) : 0;
    }

    /// The sum that the file will have when all of the WAL is in it. The file is not under a checkpoint
    /// during the call.
    long sumWith(WalScan wal) throws IOException {
        // all of the WAL was in the main file though the checkpoint said busy, so SQLite has started it anew
        if (wal.salts() != lastSalts) checkpointed(lastSum);
        lastSalts = wal.salts();
        lastSum = wal.databasePages() == 0 ? sum : changedBy(wal);
        return lastSum;
    }

    private long changedBy(WalScan wal) throws IOException {
        var page = ByteBuffer.allocate(wal.pageBytes());
        for (long number : wal.pages().keySet()) remember(number, page);
        var pages = (bytes() + page.capacity() - 1) / page.capacity();
        for (var gone = wal.databasePages() + 1; gone <= pages; gone++) remember(gone, page);
        long after = sum;
        // pages among them that an unfinished checkpoint has cut off already are in no file any more
        for (long old : before.values()) after -= old;
        for (var changed : wal.pages().entrySet()) {
            if (changed.getKey() <= wal.databasePages()) after += changed.getValue();
        }
        return after;
    }

    /// Reads the file and compares it with its sum, except for the pages that an unfinished checkpoint may have
    /// written.
    boolean isSound() throws IOException {
        var difference = PageSum.of(file, () -> false) - sum;
        var page = ByteBuffer.allocate(PageSum.pageBytes(file));
        for (var old : before.entrySet()) {
            var length = PageSum.fill(file, page, (old.getKey() - 1) * page.capacity());
            difference += old.getValue() - PageSum.of(old.getKey(), page, 0, length);
        }
        return difference == 0;
    }

    /// A checkpoint has finished.
    void checkpointed(long newSum) {
        sum = newSum;
        lastSum = newSum;
        lastSalts = 0;
        before.clear();
    }

    private void remember(long number, ByteBuffer page) throws IOException {
        if (before.containsKey(number)) return;
        var length = PageSum.fill(file, page, (number - 1) * page.capacity());
        before.put(number, PageSum.of(number, page, 0, length));
    }
}
