// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.util.Map;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Diagnostic;
import org.rqlite.http.console.Console;
import org.rqlite.http.json.DiagnosticJson;
import org.rqlite.http.params.RequestFault;
import org.rqlite.security.Credentials;

/// `/console/`: the files of the console, and two documents that only they use.
final class ConsoleEndpoint {
    static final String ROOT = "/console/";
    static final String CLUSTER = ROOT + "api/cluster";
    private static final String SESSION = ROOT + "api/session";

    // nothing inline runs, nothing from elsewhere is loaded or asked, and no other page may frame this one
    private static final Header POLICY = HeaderValues.createCached(
            HeaderNames.create("Content-Security-Policy"),
            "default-src 'self'; base-uri 'none'; form-action 'none'; object-src 'none'; frame-ancestors 'none'");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "ico", "image/x-icon");

    private final Node node;
    private final Access access;

    ConsoleEndpoint(Node node, Access access) {
        this.node = node;
        this.access = access;
    }

    void serve(Exchange exchange) {
        var console = node.console()
                .orElseThrow(() -> new RequestFault(404, "this node has no console: add the jar rqlite-console"));
        switch (exchange.path()) {
            case SESSION -> send(exchange, session(exchange));
            case CLUSTER -> send(exchange, cluster(exchange, console));
            case ROOT -> file(exchange, console, "index.html");
            default -> file(exchange, console, exchange.path().substring(ROOT.length()));
        }
    }

    private Diagnostic session(Exchange exchange) {
        var credentials = exchange.credentials();
        var granted = access.permissions(exchange, credentials);
        var signedIn = !granted.equals(access.permissions(exchange, Credentials.ANONYMOUS));
        // where everybody may open the console, only this makes a browser ask for a password
        if (!signedIn && exchange.parameters().has("login")) throw new RequestFault(401, "not signed in");
        var words = granted.stream().map(one -> Diagnostic.of(one.word())).toList();
        return Diagnostic.section(Map.of(
                "auth", Diagnostic.of(node.security().authorizer().isEnabled()),
                "user", Diagnostic.of(signedIn ? credentials.username() : ""),
                "permissions", new Diagnostic.Items(words)));
    }

    private static Diagnostic cluster(Exchange exchange, Console console) {
        var since = exchange.parameters().text("since");
        try {
            return console.cluster(since.isEmpty() ? 0 : Long.parseLong(since));
        } catch (NumberFormatException _) {
            throw new RequestFault("since is not a number");
        } catch (DatabaseException e) {
            throw new RequestFault(503, String.valueOf(e.getMessage()));
        }
    }

    private static void send(Exchange exchange, Diagnostic document) {
        exchange.json(json -> DiagnosticJson.write(document, json));
    }

    private static void file(Exchange exchange, Console console, String name) {
        var type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        var bytes = console.files().read(name);
        if (type == null || bytes.isEmpty()) throw new RequestFault(404, "404 page not found");
        exchange.header(POLICY);
        exchange.header(CommonHeaders.NO_SNIFFING);
        exchange.file(HeaderValues.create(HeaderNames.CONTENT_TYPE, type), bytes.get());
    }
}
