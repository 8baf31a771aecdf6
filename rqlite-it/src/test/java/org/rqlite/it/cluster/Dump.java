// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.rqlite.it.TestNode;

/// All that a node's database holds, as SQL literals: schema, and rows with their rowids where a table has them. Of
/// very long rows the beginning and checksums are kept, so that a gigabyte fits.
///
/// @param parts lines by the name of the table
record Dump(Map<String, List<String>> parts) {
    private static final int LINE_MAX = 4000;
    private static final String SCHEMA =
            "SELECT type || '|' || name || '|' || tbl_name || '|' || quote(sql) FROM sqlite_schema ORDER BY type, name";
    private static final String TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table'";

    /// Reads a node's own database, whatever its role: from a file, for large rows are dear as JSON.
    static Dump of(TestNode node) {
        try {
            var file = Files.createTempFile("rqlite-dump", "");
            try {
                return of(new BackupClient(node).save("?noleader", file));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads a database file.
    static Dump of(Path file) {
        var parts = new TreeMap<String, List<String>>();
        parts.put("", BackupClient.query(file, SCHEMA));
        for (var table : BackupClient.query(file, TABLES)) parts.put(table, rows(file, table));
        return new Dump(parts);
    }

    private static List<String> rows(Path file, String table) {
        var quoted = "\"" + table.replace("\"", "\"\"") + "\"";
        var literal = "'" + table.replace("'", "''") + "'";
        var names = "SELECT name FROM pragma_table_xinfo(" + literal + ") WHERE hidden <> 1";
        var columns = BackupClient.query(file, names).stream()
                .map(name -> "quote(\"" + name.replace("\"", "\"\"") + "\")")
                .collect(Collectors.joining(" || '|' || "));
        var withoutRowid = "SELECT wr FROM pragma_table_list(" + literal + ")";
        var line = BackupClient.query(file, withoutRowid).equals(List.of("0"))
                ? "rowid || '|' || " + columns + " FROM " + quoted + " ORDER BY rowid"
                : columns + " FROM " + quoted + " ORDER BY 1";
        var lines = new ArrayList<String>();
        BackupClient.query(file, "SELECT " + line, row -> lines.add(shortened(row)));
        return lines;
    }

    private static String shortened(byte[] line) {
        if (line.length <= LINE_MAX) return new String(line, StandardCharsets.UTF_8);
        // two sums that the JVM has in machine code: many rows are compared, and nobody forges one
        var sum = new CRC32();
        var other = new CRC32C();
        sum.update(line);
        other.update(line);
        return new String(line, 0, 100, StandardCharsets.UTF_8)
                + "... %d bytes, CRC-32 %08x, CRC-32C %08x".formatted(line.length, sum.getValue(), other.getValue());
    }

    /// The same but for the rows of one table.
    Dump without(String table) {
        var others = new TreeMap<>(parts);
        others.remove(table);
        return new Dump(others);
    }

    /// The first difference from another; empty if there is none.
    String difference(Dump other) {
        if (equals(other)) return "";
        for (var part : parts.entrySet()) {
            var theirs = other.parts.getOrDefault(part.getKey(), List.of("no such table"));
            if (part.getValue().equals(theirs)) continue;
            var ours = new ArrayList<>(part.getValue());
            ours.removeAll(theirs);
            var extra = new ArrayList<>(theirs);
            extra.removeAll(part.getValue());
            return "%s: %d and %d rows, only in the one %s, only in the other %s"
                    .formatted(part.getKey(), part.getValue().size(), theirs.size(), first(ours), first(extra));
        }
        return "tables " + parts.keySet() + " and " + other.parts.keySet();
    }

    private static List<String> first(List<String> lines) {
        return lines.subList(0, Math.min(5, lines.size()));
    }
}
