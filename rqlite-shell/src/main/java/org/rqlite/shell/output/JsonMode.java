// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// An indented array with one object for each row. A result that fails leaves it open, so no reader takes it as whole.
final class JsonMode implements RowSink {
    private final Output out;
    private final boolean asInGo; // keys are sorted, and the characters of HTML are escaped
    private final Map<String, Integer> positions;
    private boolean begun;

    JsonMode(Output out, Screen.Input input) {
        this.out = out;
        this.asInGo = input == Screen.Input.PIPE;
        this.positions = asInGo ? new TreeMap<>() : new LinkedHashMap<>();
    }

    @Override
    public void begin(List<String> columns) {
        var names = asInGo ? columns : Json.distinct(columns);
        for (int i = 0; i < names.size(); i++) positions.put(names.get(i), i);
    }

    @Override
    public void row(List<Value> row) {
        var object = new StringJoiner(",\n    ", begun ? ",\n  {\n    " : "[\n  {\n    ", "\n  }");
        begun = true;
        positions.forEach((name, position) -> {
            var value = row.get(position);
            object.add(Json.quoted(name) + ": "
                    + (value instanceof Value.Blob ? Json.quoted(value.text()) : Json.write(value)));
        });
        var text = object.toString();
        out.text(asInGo ? text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026") : text);
    }

    @Override
    public void end() {
        out.line(begun ? "\n]" : "[]");
    }
}
