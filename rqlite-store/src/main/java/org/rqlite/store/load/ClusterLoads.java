// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseSource;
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
        forwarding.requireLeader(timeout);
        return here.with(
                database,
                file -> forwarding.run(file, timeout, here::load),
                file -> new TextLoad(this, timeout, firmTimeout, origin).run(file));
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
        var loadable = new Request(
                text.kind(),
                statements,
                text.transaction(),
                text.read(),
                text.dbTimeout(),
                text.timeout(),
                false,
                text.firmTimeout(),
                text.origin());
        return database.run(
                loadable, new FirstResults(results, text.statements().size()));
    }

    @Override
    public void boot(DatabaseSource database) {
        here.requireAlone();
        var _ = here.with(database, file -> {
            here.requireAlone();
            return here.load(file);
        });
    }
}
