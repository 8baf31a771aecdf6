// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import org.rqlite.http.guard.Framing;
import org.rqlite.http.params.RequestFault;
import org.rqlite.security.Caller;

/// Finds the endpoint of a request, in rqlite's order: preflight, query string, path, permission, method.
final class Routes {
    private static final Header CONSOLE = HeaderValues.createCached(HeaderNames.LOCATION, ConsoleEndpoint.ROOT);

    private static final String QUEUED = "queue";

    private final Access access;
    private final DataEndpoint data;
    private final QueueEndpoint queue;
    private final ChangesEndpoint changes;
    private final BackupEndpoint backup;
    private final LoadEndpoint load;
    private final ClusterEndpoint cluster;
    private final StepDownEndpoint stepDown;
    private final RemoveEndpoint remove;
    private final SnapshotEndpoint snapshot;
    private final VerifyEndpoint verify;
    private final RunningEndpoint running;
    private final StatusEndpoint status;
    private final SqlEndpoint sql = new SqlEndpoint();
    private final ConsoleEndpoint console;
    private final CrossSiteCheck crossSite;
    private final MetricsEndpoint metrics;
    private final ProfileEndpoint profile = new ProfileEndpoint();
    private final LicensesEndpoint licenses = new LicensesEndpoint();
    private final OpenApiEndpoint openApi = new OpenApiEndpoint();

    Routes(Node node, Front.Addresses addresses, HttpCounters counters) {
        var redirects = new Redirects(node.services(), counters);
        var servedBy = new ServedBy(addresses.advertised());
        this.access = new Access(node.security().authorizer(), node.metrics());
        this.console = new ConsoleEndpoint(node, access);
        this.crossSite = new CrossSiteCheck(addresses.allowOrigin());
        this.data = new DataEndpoint(node.database(), redirects, servedBy, counters);
        this.queue =
                new QueueEndpoint(node.queue(), node.services(), node.security().authorizer(), counters);
        this.changes = new ChangesEndpoint(node.services(), access);
        this.backup = new BackupEndpoint(node.services(), redirects, counters);
        var texts = new DataEndpoint(LoadEndpoint.texts(node.services()), redirects, servedBy, counters);
        this.load = new LoadEndpoint(node.services(), texts, redirects, servedBy, counters);
        this.cluster = new ClusterEndpoint(node.services());
        this.stepDown = new StepDownEndpoint(node.services(), redirects, servedBy);
        this.remove = new RemoveEndpoint(node.services(), redirects, servedBy);
        this.snapshot = new SnapshotEndpoint(node.services());
        this.verify = new VerifyEndpoint(node.services());
        this.running = new RunningEndpoint(node.services());
        this.status = new StatusEndpoint(node, addresses);
        this.metrics = new MetricsEndpoint(node.metrics(), node.variables());
    }

    void serve(Exchange exchange, Framing framing, Endpoint endpoint) {
        if (framing instanceof Framing.Invalid invalid) throw new RequestFault(invalid.reason());
        if (exchange.method().equals("OPTIONS")) {
            exchange.empty(Status.OK_200);
            return;
        }
        exchange.parseParameters();
        crossSite.check(exchange);
        var credentials = exchange.credentials();
        if (access.admits(exchange, endpoint, credentials)) {
            ScopedValue.where(Caller.CURRENT, credentials).run(() -> route(exchange, endpoint));
        }
    }

    private void route(Exchange exchange, Endpoint endpoint) {
        if (!allowsMethod(exchange, endpoint)) return;
        switch (endpoint) {
            case EXECUTE -> execute(exchange);
            case QUERY -> query(exchange);
            case CHANGES -> changes.follow(exchange);
            case REQUEST -> data.request(exchange);
            case STATEMENTS -> statements(exchange);
            case TX -> new TransactionEndpoint(data).serve(exchange, access.mayWrite(exchange));
            case BACKUP -> backup.backup(exchange);
            case LOAD -> load.load(exchange);
            case BOOT -> load.boot(exchange);
            case SQL -> sql.sql(exchange);
            case RUNNING -> running.list(exchange);
            case STATS -> running.statistics(exchange);
            case CANCEL -> running.cancel(exchange);
            case STATUS -> status.status(exchange);
            case NODES -> cluster.nodes(exchange);
            case READYZ -> cluster.readyz(exchange);
            case REMOVE -> remove.remove(exchange);
            case LEADER -> leader(exchange);
            case SNAPSHOT -> snapshot.snapshot(exchange);
            case REAP -> snapshot.reap(exchange);
            case VERIFY -> verify.verify(exchange);
            case LICENSES -> licenses(exchange);
            case VARIABLES -> metrics.variables(exchange);
            case PROFILE -> profile.profile(exchange);
            case METRICS -> metrics.metrics(exchange);
            case OPENAPI -> openApi.openApi(exchange);
            case ROOT -> redirect(exchange, Status.FOUND_302);
            case CONSOLE -> console.serve(exchange);
            case CONSOLE_REDIRECT -> redirect(exchange, Status.MOVED_PERMANENTLY_301);
            case OTHER -> exchange.empty(Status.NOT_FOUND_404);
        }
    }

    /// Answers a request whose method the endpoint does not take.
    private boolean allowsMethod(Exchange exchange, Endpoint endpoint) {
        return switch (endpoint) {
            case EXECUTE, REQUEST -> posts(exchange);
            case STATEMENTS, TX -> allowed(exchange, exchange.isPost() || exchange.isDelete());
            case QUERY, SQL, VERIFY -> getsOrPosts(exchange);
            case BACKUP, READYZ, METRICS -> allowedText(exchange, exchange.isGet());
            case LOAD, BOOT, SNAPSHOT, REAP -> allowedText(exchange, exchange.isPost());
            case RUNNING, STATS, STATUS, NODES, OPENAPI, CHANGES -> gets(exchange);
            case CANCEL, REMOVE -> allowedText(exchange, exchange.isDelete());
            case VARIABLES -> allowed(exchange, !exchange.isHead());
            case PROFILE -> allowedText(exchange, !exchange.isHead());
            case CONSOLE -> allowedText(exchange, exchange.isGet() || exchange.isHead());
            case LEADER, LICENSES, ROOT, CONSOLE_REDIRECT, OTHER -> true; // these decide by themselves
        };
    }

    private void execute(Exchange exchange) {
        if (exchange.parameters().has(QUEUED)) queue.execute(exchange);
        else data.execute(exchange);
    }

    private void query(Exchange exchange) {
        if (exchange.parameters().has("position")) data.queryWithPosition(exchange, changes.feeds());
        else data.query(exchange);
    }

    private void statements(Exchange exchange) {
        if (exchange.isDelete()) running.cancelOwn(exchange);
        else data.statements(exchange, access.mayWrite(exchange));
    }

    private void leader(Exchange exchange) {
        if (exchange.isPost()) stepDown.stepDown(exchange);
        else if (gets(exchange)) cluster.leader(exchange);
    }

    // it names its type like those of JSON
    private void licenses(Exchange exchange) {
        if (!exchange.isGet()) exchange.header(CommonHeaders.TEXT);
        if (allowedText(exchange, exchange.isGet())) licenses.licenses(exchange);
    }

    private static void redirect(Exchange exchange, Status status) {
        exchange.header(CONSOLE);
        if (!exchange.isGet()) {
            exchange.empty(status);
            return;
        }
        exchange.html(status, "<a href=\"/console/\">" + status.reasonPhrase() + "</a>.\n\n");
    }

    private static boolean posts(Exchange exchange) {
        return allowed(exchange, exchange.isPost());
    }

    private static boolean gets(Exchange exchange) {
        return allowed(exchange, exchange.isGet());
    }

    private static boolean getsOrPosts(Exchange exchange) {
        return allowed(exchange, exchange.isGet() || exchange.isPost());
    }

    private static boolean allowedText(Exchange exchange, boolean allowed) {
        if (allowed) return true;
        exchange.empty(Status.METHOD_NOT_ALLOWED_405);
        return false;
    }

    // JSON endpoints name their type even when they refuse the method
    private static boolean allowed(Exchange exchange, boolean allowed) {
        if (allowed) return true;
        exchange.header(CommonHeaders.JSON);
        exchange.empty(Status.METHOD_NOT_ALLOWED_405);
        return false;
    }
}
