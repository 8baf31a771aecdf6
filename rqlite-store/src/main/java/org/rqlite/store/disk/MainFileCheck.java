// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import org.rqlite.api.Halt;

/// Reads the main file once behind a start, so that a start need not wait for it.
final class MainFileCheck implements Runnable {
    private static final System.Logger LOG = System.getLogger(MainFileCheck.class.getName());

    private final MainFileReader mainFile;
    private final long sum;
    private final MarkerFiles markers;
    private final Halt halt;
    private volatile boolean abandoned;

    /// @param sum [PageSum] that the file must have
    /// @param markers told of a file that has another
    MainFileCheck(MainFileReader mainFile, long sum, MarkerFiles markers, Halt halt) {
        this.mainFile = mainFile;
        this.sum = sum;
        this.markers = markers;
        this.halt = halt;
    }

    static MainFileCheck start(MainFileReader mainFile, long sum, MarkerFiles markers, Halt halt) {
        var check = new MainFileCheck(mainFile, sum, markers, halt);
        Thread.ofPlatform().name("main-file-check").daemon().start(check);
        return check;
    }

    /// After it returns the file may change: a check that is not done by then gives no verdict.
    void abandon() {
        abandoned = true;
    }

    @Override
    public void run() {
        try {
            long found = PageSum.of(mainFile, () -> abandoned);
            // asked again after the last page was read: until then nobody has changed one
            if (!abandoned && found != sum) {
                var message = ("%s fails its checksum, expected=%016x actual=%016x: the next start rebuilds it"
                                + " from the log or fetches it from another member")
                        .formatted(mainFile.file(), sum, found);
                doubt();
                halt.halt(Halt.Reason.CORRUPT, message, new IOException(message));
            }
        } catch (IOException e) {
            // it may have been closed meanwhile
            if (!abandoned) halt.halt(Halt.Reason.DISK, "cannot read " + mainFile.file(), e);
        }
    }

    private void doubt() {
        try {
            markers.doubtMainFile(mainFile.file());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the next start will use " + mainFile.file() + " until it has read it again", e);
        }
    }
}
