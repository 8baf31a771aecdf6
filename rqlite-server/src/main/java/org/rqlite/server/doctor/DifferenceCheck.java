// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.util.List;
import java.util.stream.Collectors;
import org.rqlite.disco.config.JsonDocument;
import org.rqlite.formation.join.ApiClient;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;

/// Whether the databases of all nodes were the same when they were compared last, if this node runs.
///
/// @param line the flags
/// @param client needs the permission `status`
record DifferenceCheck(CommandLine line, ApiClient client) implements Check {
    private static final String CURE =
            "there is no majority to decide which node is right: compare these rows on all nodes with"
                    + " level=none, take the wrong node"
                    + " out (DELETE /remove), empty its data directory and start it again with -join";

    @Override
    public String name() {
        return "databases";
    }

    @Override
    public List<Finding> look() {
        var api = ListenAddress.parse(line.word("http-adv-addr")).or(() -> ListenAddress.parse(line.word("http-addr")));
        var told = api.flatMap(
                address -> ApiVisit.verification(client, (client.isHttps() ? "https://" : "http://") + address));
        if (told.isEmpty()) return List.of(); // it does not run, or knows no leader
        var report = told.get();
        return switch (report.text("state").orElse("")) {
            case "undecided" ->
                report.values("differences").stream().map(this::finding).toList();
            case "damaged" ->
                List.of(Finding.warning(
                        name(),
                        "the database file was damaged on " + nodes(report, "damaged"),
                        "start that node again if it has exited, and check its disk"));
            case "incomplete" ->
                List.of(Finding.warning(
                        name(),
                        "the database was not compared on " + nodes(report, "silent"),
                        "once all nodes are running, verify again with POST /debug/verify"));
            default -> List.of(Finding.ok(name(), "no difference between nodes needs manual repair"));
        };
    }

    private static String nodes(JsonDocument document, String name) {
        return document.values(name).stream()
                .flatMap(node -> node.text().stream())
                .map(JsonDocument::quoted)
                .collect(Collectors.joining(","));
    }

    private Finding finding(JsonDocument difference) {
        var text = "table %s differs on %s, between the keys %s and %s"
                .formatted(
                        shown(difference, "table", ""),
                        nodes(difference, "nodes"),
                        shown(difference, "after", "the beginning"),
                        shown(difference, "last", "the end"));
        return Finding.error(name(), text, CURE);
    }

    /// Escaped, since names and keys are the users' text and go to a terminal.
    private static String shown(JsonDocument difference, String name, String ifEmpty) {
        var quoted = JsonDocument.quoted(difference.text(name).orElse(""));
        return quoted.length() == 2 ? ifEmpty : quoted.substring(1, quoted.length() - 1);
    }
}
