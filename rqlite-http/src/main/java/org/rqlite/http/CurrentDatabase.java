// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http;

import java.util.OptionalLong;
import java.util.function.Supplier;
import org.rqlite.api.Database;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.api.Services;

/// The database of the services that the node has at each use.
record CurrentDatabase(Supplier<Services> services) implements Database {
    @Override
    public Served run(Request request, ResultSink results) {
        return services.get().database().run(request, results);
    }

    @Override
    public OptionalLong keyIndex() {
        return services.get().database().keyIndex();
    }
}
