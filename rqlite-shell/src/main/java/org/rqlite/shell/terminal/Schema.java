// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.terminal;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Request;
import org.rqlite.shell.value.Json;

/// The names of tables and columns, read when completion first needs them. The queries run outside the user's
/// transaction, where they could cause a conflict.
final class Schema {
    private final Client client;
    private final Map<String, List<String>> known = new HashMap<>(); // by query

    Schema(Client client) {
        this.client = client;
    }

    void forget() {
        known.clear();
    }

    List<String> tables() {
        return names("[\"SELECT name FROM sqlite_master WHERE type IN ('table', 'view') LIMIT 10000\"]");
    }

    List<String> columns(String table) {
        return names("[[\"SELECT name FROM pragma_table_xinfo(?) WHERE hidden <> 1\"," + Json.quoted(table) + "]]");
    }

    List<String> allColumns() {
        return names(
                "[\"SELECT DISTINCT c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' LIMIT 10000\"]");
    }

    private List<String> names(String body) {
        return known.computeIfAbsent(body, _ -> {
            try (var response = client.sendAside(Request.post(Request.Kind.READ, "db/query?timeout=2s", body))) {
                var rows = response.json().member("results").items().stream()
                        .flatMap(result -> result.member("values").items().stream());
                return rows.map(row -> row.items().getFirst().text()).toList();
            } catch (IOException | ShellException _) {
                return List.of(); // keywords are still completed
            }
        });
    }
}
