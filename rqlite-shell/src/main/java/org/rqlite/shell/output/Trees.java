// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.shell.value.Value;

/// Prints what is nested.
public final class Trees {
    private Trees() {}

    /// An object as `key: value`, sorted, with two blanks for each level.
    public static void members(Output out, Value object) {
        members(out, object, "");
    }

    private static void members(Output out, Value object, String indent) {
        new TreeMap<>(object.members()).forEach((name, value) -> {
            if (value instanceof Value.Members) members(out.line(indent + name + ":"), value, indent + "  ");
            else if (!value.isNull()) out.line(indent + name + ": " + value.text());
        });
    }

    /// The rows `id, parent, notused, detail` of `EXPLAIN QUERY PLAN`.
    public static void plan(Output out, Spool rows) {
        var children = new HashMap<Long, List<List<Value>>>();
        rows.replay(row -> children.computeIfAbsent(row.get(1).whole(), _ -> new ArrayList<>())
                .add(row));
        steps(out.styled(Output.Style.HEADER, "QUERY PLAN").line(""), children, 0, "");
    }

    private static void steps(Output out, Map<Long, List<List<Value>>> children, long parent, String indent) {
        var steps = children.remove(parent);
        for (int i = 0; steps != null && i < steps.size(); i++) {
            var last = i == steps.size() - 1;
            out.styled(Output.Style.FAINT, indent + (last ? "└─ " : "├─ "))
                    .line(steps.get(i).getLast().text());
            steps(out, children, steps.get(i).getFirst().whole(), indent + (last ? "   " : "│  "));
        }
    }
}
