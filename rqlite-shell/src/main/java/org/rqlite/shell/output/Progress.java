// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/// A progress bar on standard error, if that is a terminal. It is erased when it is closed. Any thread.
public final class Progress implements AutoCloseable {
    private static final long INTERVAL_NANOS = 100_000_000;
    private static final int BAR_WIDTH = 20;

    private final Output err;
    private final int width;
    private final String label;
    private final long total;
    private final long start = System.nanoTime();
    private final ReentrantLock lock = new ReentrantLock();
    private long drawnAt = start; // guarded by lock
    private boolean closed; // guarded by lock

    Progress(Output err, int columns, String label, long total) {
        this.err = err;
        this.width = columns - 1;
        this.label = label;
        this.total = total;
        if (err.isTerminal()) draw(line(0));
    }

    /// A stream that moves the bar as it is read.
    public InputStream counting(InputStream source) {
        return new FilterInputStream(source) {
            private long done;

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = in.read(target, offset, length);
                if (count > 0) done += count;
                if (err.isTerminal()) show(done);
                return count;
            }
        };
    }

    private void show(long done) {
        lock.lock();
        try {
            if (!closed && (done == total || System.nanoTime() - drawnAt > INTERVAL_NANOS)) draw(line(done));
        } finally {
            lock.unlock();
        }
    }

    private String line(long done) {
        double seconds = Math.max(1, System.nanoTime() - start) / 1e9;
        var amount = String.format(Locale.ROOT, "%.1f MB, %.1f MB/s", done / 1e6, done / 1e6 / seconds);
        if (total <= 0) return label + " " + amount;
        int percent = (int) Math.min(100, 100 * done / total);
        int filled = percent * BAR_WIDTH / 100;
        var left = done == 0 ? "" : ", " + Math.round(seconds * (total - done) / done) + " s left";
        return label + " " + "█".repeat(filled) + "░".repeat(BAR_WIDTH - filled) + " " + percent + "% " + amount
                + (done >= total ? ", finishing" : left);
    }

    private void draw(String line) {
        drawnAt = System.nanoTime();
        err.control("\r")
                .text((line + " ".repeat(width)).substring(0, width))
                .control("\r")
                .flush();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            if (err.isTerminal()) draw("");
        } finally {
            lock.unlock();
        }
    }
}
