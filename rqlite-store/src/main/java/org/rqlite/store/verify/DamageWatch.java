// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.rqlite.engine.sqlite.Drafts;
import org.rqlite.store.disk.DatabaseDamage;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.HeldSnapshot;

/// Checks this node's database files in each verification, and whenever a statement has met corruption. Any thread.
public final class DamageWatch {
    private static final Duration WRITER_WAIT = Duration.ofSeconds(1);
    private static final long REST_MIN_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int REST_FACTOR = 20; // clients can raise suspicion at will, and a check holds snapshots up
    private static final int READ_FAILURES_MAX = 3; // one may be due to an exchange of the file

    private final DatabaseFolder folder;
    private final DatabaseDamage damage;
    private final Drafts drafts;
    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicInteger readFailures = new AtomicInteger(); // in a row
    private volatile long restEndNanos = System.nanoTime();

    /// @param drafts pausing them keeps all writes away
    public DamageWatch(DatabaseFolder folder, Drafts drafts) {
        this.folder = folder;
        this.damage = folder.damage();
        this.drafts = drafts;
    }

    /// Begins a check in the background if one was asked for. Called often, by one thread.
    void look(Consumer<String> found) {
        if (checking.get() || System.nanoTime() - restEndNanos < 0 || !damage.takeSuspicion()) return;
        checking.set(true);
        var _ = Thread.ofPlatform().name("damage-check").daemon().start(() -> {
            var begun = System.nanoTime();
            var finding = Optional.<String>empty();
            try {
                finding = check();
            } finally {
                var now = System.nanoTime();
                restEndNanos = now + Math.max(REST_MIN_NANOS, REST_FACTOR * (now - begun));
                checking.set(false);
            }
            finding.ifPresent(found);
        });
    }

    /// Reads the files. If that is not possible now, a later check is asked for.
    ///
    /// @return what is damaged; the main file then stays held, so that no snapshot copies a damaged WAL
    Optional<String> check() {
        var held = hold();
        var finding = Optional.<String>empty();
        try {
            if (held.isEmpty() && damage.hasSnapshot()) damage.suspect(); // a checkpoint is unfinished
            finding = held.isPresent() ? damage.inMainFile(held.get()) : Optional.empty();
            if (finding.isEmpty()) finding = inWal();
            readFailures.set(0);
        } catch (IOException e) {
            if (readFailures.incrementAndGet() < READ_FAILURES_MAX) damage.suspect();
            else finding = Optional.of(folder.databaseFile() + " cannot be read, error=" + e.getMessage());
        } finally {
            if (finding.isEmpty()) held.ifPresent(HeldSnapshot::close);
        }
        return finding;
    }

    private Optional<HeldSnapshot> hold() {
        try {
            return Optional.of(folder.hold().take());
        } catch (IOException _) { // the main file is no snapshot now
            return Optional.empty();
        }
    }

    /// A commit that is being written looks like damage, so a finding is confirmed while nothing is written.
    private Optional<String> inWal() throws IOException {
        if (damage.inWal().isEmpty()) return Optional.empty();
        if (!drafts.pause(WRITER_WAIT)) {
            damage.suspect();
            return Optional.empty();
        }
        try {
            return damage.inWal();
        } finally {
            drafts.resume();
        }
    }
}
