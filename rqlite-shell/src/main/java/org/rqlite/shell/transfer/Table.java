// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.value.Value;

/// The table that rows are imported into.
///
/// @param columns those that can be written; none if the table does not exist
/// @param generated the keys of the others
record Table(String name, List<Column> columns, Set<String> generated) {
    /// @param type as declared
    record Column(String name, String type) {
        /// What its affinity stores, by <https://sqlite.org/datatype3.html>. A DATE is [Type#ANY].
        Type stored() {
            var declared = type.toUpperCase(Locale.ROOT);
            if (declared.contains("INT")) return Type.INTEGER;
            if (declared.matches(".*(CHAR|CLOB|TEXT).*")) return Type.TEXT;
            if (declared.contains("BLOB")) return Type.BLOB;
            return declared.matches(".*(REAL|FLOA|DOUB|DECIMAL|NUMERIC).*") ? Type.REAL : Type.ANY;
        }
    }

    static Table read(Database database, String name) {
        var columns = new ArrayList<Column>();
        var generated = new HashSet<String>();
        for (var row : database.rows(
                new Sql("SELECT name, type, hidden FROM pragma_table_xinfo(?)", List.of(new Value.Text(name))))) {
            if (row.get(2).whole() == 0)
                columns.add(new Column(row.get(0).text(), row.get(1).text()));
            else if (row.get(2).whole() > 1) generated.add(key(row.get(0).text()));
        }
        return new Table(name, columns, generated);
    }

    /// What two spellings of a name have in common.
    static String key(String name) {
        return name.strip().toLowerCase(Locale.ROOT);
    }

    boolean exists() {
        return !columns.isEmpty();
    }

    List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /// The column that a header means, such as `first_name` for `First Name`.
    Optional<Column> column(String header) {
        return only(header, String::strip)
                .or(() -> only(header, Table::key))
                .or(() -> only(header, text -> key(text).replaceAll("[\\h\\v_-]", "")));
    }

    private Optional<Column> only(String header, UnaryOperator<String> spelling) {
        var wanted = spelling.apply(header);
        var found = columns.stream()
                .filter(column -> spelling.apply(column.name()).equals(wanted))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
