// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.Loads;
import org.rqlite.api.Origin;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.Statement;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.sql.DumpText;

/// Loads as each node of a cluster offers them: the file is taken and checked here, then loaded here or sent to the
/// leader. SQL text is run like any other.
public final class ClusterLoads implements Loads {
    private static final String KEYED_TEXT = "a text of this size is loaded in several transactions, which one"
            + " Idempotency-Key cannot cover: send it without the key, or load a database file; nothing was changed";

    private final LocalLoads here;
    private final LoadForwarding forwarding;
    private final Database database;
    private final Supplier<Optional<ConnectionState>> settings;

    /// @param settings of the cluster's connection; empty before its founding is applied here
    public ClusterLoads(
            LocalLoads here,
            LoadForwarding forwarding,
            Database database,
            Supplier<Optional<ConnectionState>> settings) {
        this.here = here;
        this.forwarding = forwarding;
        this.database = database;
        this.settings = settings;
    }

    @Override
    public Served load(DatabaseSource database, Duration timeout) {
        return load(database, timeout, false, Origin.UNKNOWN);
    }

    @Override
    public Served load(DatabaseSource database, Duration timeout, boolean firmTimeout, Origin origin) {
        forwarding.requireLeader(database, timeout);
        return here.with(
                database, file -> forwarding.run(file, database, timeout, () -> here.load(file, database)), file -> {
                    if (database.key().isPresent()) throw new InvalidDatabaseException(KEYED_TEXT);
                    return new TextLoad(this, timeout, firmTimeout, origin).run(file, here.memoryBytes());
                });
    }

    @Override
    public Served load(Request text, ResultSink results) {
        var statements = new ArrayList<Statement>();
        for (var statement : text.statements()) {
            statements.add(new Statement(DumpText.loadable(statement.sql()), statement.parameters()));
        }
        var now = settings.get();
        // a text that failed may have left its transaction open, and settings cannot be changed within one
        if (now.isPresent() && text.statements().stream().anyMatch(one -> DumpText.changesConnectionState(one.sql()))) {
            // as a text of its own it runs whatever became of the others
            statements.add(Statement.of("ROLLBACK"));
            statements.add(Statement.of(String.join(";", now.get().pragmas())));
        }
        return database.run(
                text.with(statements),
                new FirstResults(results, text.statements().size()));
    }

    @Override
    public void boot(DatabaseSource database) {
        here.requireAlone();
        if (database.key().isPresent()) forwarding.requireLeader(database, Duration.ofSeconds(1));
        var _ = here.with(database, file -> {
            here.requireAlone();
            return here.load(file, database);
        });
    }
}
