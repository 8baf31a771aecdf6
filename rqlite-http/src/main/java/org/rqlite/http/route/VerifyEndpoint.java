// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.Services;
import org.rqlite.api.Verification.Report;
import org.rqlite.http.json.DiagnosticJson;
import org.rqlite.http.params.RequestFault;

/// `/debug/verify`: compares the databases of all nodes, through any of them.
final class VerifyEndpoint {
    private static final Diagnostic.Section NEVER = Diagnostic.section(Map.of("state", Diagnostic.of("never")));

    private final Supplier<Services> services;

    VerifyEndpoint(Supplier<Services> services) {
        this.services = services;
    }

    /// POST begins a round, and waits for its end if asked to; GET tells of the last.
    void verify(Exchange exchange) {
        var verification = services.get().verification();
        var parameters = exchange.parameters();
        try {
            var report = exchange.isPost()
                    ? verification
                            .verify(parameters.has("wait") ? parameters.timeout() : Duration.ZERO)
                            .section()
                    : verification.last().map(Report::section).orElse(NEVER);
            exchange.json(json -> DiagnosticJson.write(report, json));
        } catch (DatabaseException e) {
            Access.checkLeader(e, "verify");
            throw new RequestFault(503, String.valueOf(e.getMessage()));
        }
    }
}
