// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.HostPort;
import org.rqlite.server.security.ApiClient;

/// Whether the databases of all nodes were the same when they were compared last, if this node runs.
///
/// @param line the flags
/// @param client needs the permission `status`
record DifferenceCheck(CommandLine line, ApiClient client) implements Check {
    private static final String TEXT = "\"((?:[^\"\\\\]|\\\\.)*)\"";
    private static final Pattern STATE = Pattern.compile("\"state\":" + TEXT);
    private static final Pattern DIFFERENCE =
            Pattern.compile("\"after\":%s,\"last\":%s,\"nodes\":\\[([^]]*)],\"table\":%s".formatted(TEXT, TEXT, TEXT));
    private static final String CURE =
            "no majority says which node is right: compare these rows on all nodes with level=none, take the wrong node"
                    + " out (DELETE /remove), empty its data directory and start it again with -join";

    @Override
    public String name() {
        return "databases";
    }

    @Override
    public List<Finding> look() {
        var api = HostPort.split(line.word("http-adv-addr")).or(() -> HostPort.split(line.word("http-addr")));
        var told = api.flatMap(
                address -> ApiVisit.verification(client, (client.isHttps() ? "https://" : "http://") + address));
        if (told.isEmpty()) return List.of(); // it does not run, or knows no leader
        var state = STATE.matcher(told.get());
        if (!state.find() || !state.group(1).equals("undecided")) {
            return List.of(Finding.ok(name(), "no difference between nodes is left to a person"));
        }
        var findings = new ArrayList<Finding>();
        DIFFERENCE.matcher(told.get()).results().forEach(found -> {
            var after = found.group(1).isEmpty() ? "the beginning" : found.group(1);
            var last = found.group(2).isEmpty() ? "the end" : found.group(2);
            findings.add(Finding.error(
                    name(),
                    "table %s differs on %s, between the keys %s and %s"
                            .formatted(found.group(4), found.group(3), after, last),
                    CURE));
        });
        return findings;
    }
}
