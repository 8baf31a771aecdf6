// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import java.util.regex.Pattern;
import org.rqlite.it.TestNode;

/// What an operator does through `/db/running`.
public final class Operator {
    private static final Pattern ID = Pattern.compile("\"id\":\"([^\"]+)\"");

    private Operator() {}

    /// Cancels the transactions and the requests of a node, the youngest first.
    public static void cancelAll(TestNode node) {
        var ids = ID.matcher(node.client().body("/db/running"))
                .results()
                .map(id -> id.group(1))
                .toList();
        for (var id : ids.reversed()) node.client().told("DELETE /db/running/" + id, "");
    }
}
