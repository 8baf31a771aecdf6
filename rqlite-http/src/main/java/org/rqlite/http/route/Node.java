// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.rqlite.api.Database;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Halt;
import org.rqlite.api.Services;
import org.rqlite.api.metrics.Metrics;
import org.rqlite.http.console.Console;
import org.rqlite.http.queue.WriteQueue;
import org.rqlite.security.ApiSecurity;

/// What the endpoints speak for.
///
/// @param database runs requests
/// @param services what the node does for its clients, asked for at each use
/// @param queue takes writes that are to be done later
/// @param status parts that report about themselves, by their name in `/status`
/// @param halt is told when the node is out of memory
/// @param metrics what is counted
/// @param variables what `/debug/vars` shows besides, by name
/// @param security who is let in
/// @param console empty if its module is left out
public record Node(
        Database database,
        Supplier<Services> services,
        WriteQueue queue,
        SortedMap<String, DiagnosticSource> status,
        Halt halt,
        Metrics metrics,
        SortedMap<String, DiagnosticSource> variables,
        ApiSecurity security,
        Optional<Console> console) {
    /// Copies `status` and `variables`.
    public Node {
        status = Collections.unmodifiableSortedMap(new TreeMap<>(status));
        variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
    }
}
