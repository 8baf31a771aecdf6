// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.rqlite.api.BackupSink;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.Loads;
import org.rqlite.api.Origin;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.Services;

/// Says in the log, one line each, which whole databases clients bring.
///
/// @param loads does the work
record TransferLog(Loads loads) implements Loads {
    // under the name of the part that operators look for
    private static final System.Logger LOG = System.getLogger("org.rqlite.store");

    /// The same services, with a line for each load and each backup.
    static Services of(Services services) {
        return new Services(
                services.database(),
                (backup, sink) -> tell("backup", bytes -> {
                    services.backups().backUp(backup, counting(bytes, sink));
                    return bytes;
                }),
                new TransferLog(services.loads()),
                services.cluster(),
                services.verification(),
                services.running(),
                services.feeds());
    }

    @Override
    public Served load(DatabaseSource database, Duration timeout) {
        return tell("load", bytes -> loads.load(counting(bytes, database), timeout));
    }

    @Override
    public Served load(DatabaseSource database, Duration timeout, boolean firmTimeout, Origin origin) {
        return tell("load", bytes -> loads.load(counting(bytes, database), timeout, firmTimeout, origin));
    }

    @Override
    public Served load(Request text, ResultSink results) {
        return tell("load of SQL text", bytes -> {
            text.statements().forEach(part -> bytes.addAndGet(part.sql().length()));
            return loads.load(text, results);
        });
    }

    @Override
    public void boot(DatabaseSource database) {
        tell("boot", bytes -> {
            loads.boot(counting(bytes, database));
            return bytes;
        });
    }

    /// Why it failed is told to the client.
    private static <T> T tell(String what, Function<AtomicLong, T> work) {
        var start = System.nanoTime();
        var bytes = new AtomicLong();
        var outcome = "failed";
        try {
            var result = work.apply(bytes);
            outcome = "done";
            return result;
        } finally {
            var millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
            LOG.log(Level.INFO, "%s %s, bytes=%d time=%dms".formatted(what, outcome, bytes.get(), millis));
        }
    }

    private static DatabaseSource counting(AtomicLong bytes, DatabaseSource source) {
        DatabaseSource counted = sink -> source.copyTo(counting(bytes, sink));
        return source.key().map(counted::with).orElse(counted);
    }

    private static BackupSink counting(AtomicLong bytes, BackupSink sink) {
        return sink.behind((piece, offset, length) -> {
            sink.piece(piece, offset, length);
            bytes.addAndGet(length);
        });
    }
}
