// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Column;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.Loads;
import org.rqlite.api.Origin;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.engine.sql.DumpPart;
import org.rqlite.engine.sql.DumpParts;

/// Loads SQL text that is too large for one request: in parts, each a request of its own, between which
/// others write.
final class TextLoad {
    private static final String UNCHECKED = "PRAGMA foreign_keys = OFF;";

    private final Loads loads;
    private final Duration timeout;
    private final boolean firmTimeout;
    private final Origin origin;

    /// @param loads runs each part
    /// @param timeout longest wait for a leader, for each part
    /// @param firmTimeout whether `timeout` also stops a part that is still running
    /// @param origin who sent the text
    TextLoad(Loads loads, Duration timeout, boolean firmTimeout, Origin origin) {
        this.loads = loads;
        this.timeout = timeout;
        this.firmTimeout = firmTimeout;
        this.origin = origin;
    }

    /// Runs a text. What may not be loaded is found before anything is run.
    ///
    /// @param file holds it in UTF-8
    /// @param memoryBytes the part of the heap that the node may plan with
    Served run(Path file, long memoryBytes) throws IOException {
        var statistics = false;
        var unchecked = false;
        var first = DumpParts.open(file, memoryBytes);
        try (first) {
            for (var part = first.next(); part.isPresent(); part = first.next()) {
                var fault = part.get().fault();
                if (fault.isPresent()) throw new InvalidDatabaseException(fault.get() + ". Nothing was changed");
                statistics |= part.get().statistics();
                unchecked |= part.get().unchecked();
            }
        } catch (CharacterCodingException _) {
            throw new InvalidDatabaseException("it is neither a SQLite database nor UTF-8 text");
        }
        var served = Served.LOCALLY;
        try (var parts = first.again()) {
            for (var part = parts.next(); part.isPresent(); part = parts.next()) served = run(part.get(), unchecked);
        }
        return statistics ? run(new DumpPart("ANALYZE;", 0, false, false, Optional.empty()), false) : served;
    }

    private Served run(DumpPart part, boolean unchecked) {
        if (part.sql().isEmpty()) return Served.LOCALLY;
        var sql = unchecked ? UNCHECKED + "BEGIN;" + part.sql() + "COMMIT" : part.sql();
        var outcome = new Outcome();
        try {
            var request = new Request(
                    Request.Kind.EXECUTE,
                    List.of(Statement.of(sql)),
                    !unchecked,
                    ReadPolicy.DEFAULT,
                    Duration.ZERO,
                    timeout,
                    false,
                    firmTimeout,
                    origin);
            var served = loads.load(request, outcome);
            if (outcome.fault.isEmpty()) return served;
        } catch (DatabaseException e) {
            if (part.line() == 1 && e instanceof RefusedException refusal && refusal.isUnauthorized()) throw e;
            var fate = e.mayHaveCommitted() ? "; the part that begins at that line may also have been loaded" : "";
            throw new InvalidDatabaseException(refusal(part, String.valueOf(e.getMessage())) + fate);
        }
        throw new InvalidDatabaseException(refusal(part, outcome.fault));
    }

    private static String refusal(DumpPart part, String fault) {
        return "the part of the text from line " + part.line() + " on failed: " + fault
                + "; everything before that line was loaded";
    }

    /// Keeps the first error.
    private static final class Outcome implements ResultSink {
        private String fault = "";

        @Override
        public void failed(int code, String message) {
            if (fault.isEmpty()) fault = message;
        }

        @Override
        public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {}

        @Override
        public void columns(List<Column> columns) {}

        @Override
        public void row(Row row) {}

        @Override
        public void rowsEnd(long elapsedNanos) {}
    }
}
