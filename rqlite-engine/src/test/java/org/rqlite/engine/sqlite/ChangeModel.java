// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rqlite.api.Change;
import org.rqlite.api.Column;
import org.rqlite.api.StatementResult;
import org.rqlite.api.Value;
import org.rqlite.engine.log.LoggedRequest;

/// The tables as a consumer knows them that sees nothing but changes. A row is known by its rowid, or by its
/// first column in a table without rowids.
final class ChangeModel implements ChangeSink {
    static final CaptureRules ALL = new CaptureRules(Set.of(""), Set.of());

    final List<String> told = new ArrayList<>();
    final List<String> surprises = new ArrayList<>(); // changes that do not fit the rows as they were known
    private final Map<String, Map<String, Map<String, Value>>> tables = new HashMap<>();

    @Override
    public void changed(LoggedRequest request, Change change) {
        told.add(request.seed() + " " + change);
        switch (change) {
            case Change.OfSchema(var sql) ->
                define(List.of(sql.replace("IF EXISTS ", "").split(" ", -1)));
            case Change.OfRow row -> {
                var rows = rows(row.table());
                var fits = row.before().isEmpty()
                        || values(row.columns(), row.before()).equals(rows.remove(key(row.oldRowId(), row.before())));
                fits &= row.after().isEmpty()
                        || rows.put(key(row.newRowId(), row.after()), values(row.columns(), row.after())) == null;
                if (!fits && !row.table().equals("tree")) surprises.add(row + " by " + request.statements());
            }
        }
    }

    private void define(List<String> words) {
        if (words.size() < 3
                || !words.get(1).equals("TABLE")
                || words.getFirst().equals("CREATE")) return;
        var rows = rows(words.get(2));
        if (words.getFirst().equals("DROP")) rows.clear();
        else if (words.get(3).equals("ADD")) rows.values().forEach(row -> row.put(words.get(4), Value.NULL));
        else if (words.get(3).equals("DROP")) rows.values().forEach(row -> row.remove(words.get(4)));
        else tables.put(words.get(5), tables.remove(words.get(2)));
    }

    private Map<String, Map<String, Value>> rows(String table) {
        return tables.computeIfAbsent(table, _ -> new HashMap<>());
    }

    private static String key(long rowid, List<Value> values) {
        return rowid != 0 ? "#" + rowid : TestEngine.text(values.getFirst());
    }

    private static Map<String, Value> values(List<String> columns, List<Value> values) {
        var row = new TreeMap<String, Value>();
        for (var i = 0; i < columns.size(); i++)
            if (!columns.get(i).equals("unstored")) row.put(columns.get(i), values.get(i));
        return row;
    }

    void assertEquals(TestEngine engine, String context) {
        assertThat(surprises).as(context).isEmpty();
        for (var table :
                engine.rows("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'")) {
            var selected = (StatementResult.Selected)
                    engine.query("SELECT * FROM " + table).getFirst();
            var columns = selected.columns().stream().map(Column::name).toList();
            assertThat(rows(table).values())
                    .as("%s, table %s", context, table)
                    .containsExactlyInAnyOrderElementsOf(selected.rows().stream()
                            .map(row -> values(columns, row))
                            .toList());
        }
    }
}
