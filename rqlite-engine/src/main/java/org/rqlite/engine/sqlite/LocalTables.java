// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.sql.LocalNames;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// Refuses writes that would read a [local table][LocalNames] (I2). Apply thread only.
///
/// A view, a trigger or a foreign key can hide such a table from the statement's text. `EXPLAIN` lists the program of
/// the statement with all of these, and identifies each virtual table in it by its address.
final class LocalTables {
    private static final String OPTIMIZE = "pragma_optimize"; // the only one that changes the database when it is read
    private static final Failed OPTIMIZES = new Failed(
            ResultCodes.ERROR, OPTIMIZE + " is not supported: it differs from node to node; use PRAGMA optimize");
    private static final Set<String> OPENS_VIRTUAL_TABLE = Set.of("VOpen", "VUpdate");

    private final SqliteConnection connection;
    private final SchemaFacts schema;

    LocalTables(SqliteConnection connection, SchemaFacts schema) {
        this.connection = connection;
        this.schema = schema;
    }

    /// Why a statement must not run. This costs nothing unless the statement or the schema names a local table.
    Optional<Failed> refusal(SqlStatement statement) {
        var named = statement.features().contains(Feature.NAMES_LOCAL_TABLE);
        if (statement.pragma().isPresent() || (!named && schema.localNames().isEmpty())) return Optional.empty();
        var names = new TreeSet<>(schema.localNames());
        if (named) names.addAll(LocalNames.in(statement.text()));
        if (statement.readOnly()) names.retainAll(Set.of(OPTIMIZE));
        var used = names.isEmpty() ? Set.<String>of() : virtualTablesOf(statement.text());
        if (used.isEmpty()) return Optional.empty();
        var local = byAddress(names);
        return used.stream()
                .filter(local::containsKey)
                .map(local::get)
                .sorted()
                .findFirst()
                .map(LocalTables::refusal);
    }

    private static Failed refusal(String name) {
        if (name.equals(OPTIMIZE)) return OPTIMIZES;
        return new Failed(
                ResultCodes.ERROR,
                name + " is not supported in writes, not even through a view, a trigger or a virtual table: it differs"
                        + " from node to node; read sqlite_schema instead, or query the value first and pass it as a"
                        + " parameter");
    }

    /// The names of local tables, by their addresses and by those of the virtual tables that show their rows.
    private Map<String, String> byAddress(Set<String> names) {
        var local = new HashMap<String, String>();
        // no table of the user's can hide a built-in one in a schema that does not exist
        for (var name : names) scan("rqlite_none", name).forEach(address -> local.put(address, name));
        for (var known = -1; known < local.size(); ) {
            known = local.size();
            for (var table : schema.virtualTableList()) {
                var source = names.contains(LocalNames.PAGES) && LocalNames.showsPages(table.definition())
                        ? Optional.of(LocalNames.PAGES)
                        : LocalNames.content(table.definition()).stream()
                                .flatMap(content -> scan(table.schema(), content).stream())
                                .filter(local::containsKey)
                                .map(local::get)
                                .sorted()
                                .findFirst();
                source.ifPresent(
                        name -> scan(table.schema(), table.name()).forEach(address -> local.put(address, name)));
            }
        }
        return local;
    }

    private Set<String> scan(String schemaName, String table) {
        return virtualTablesOf("SELECT * FROM " + schemaName + ".\"" + table.replace("\"", "\"\"") + '"');
    }

    /// @return no address if the statement does not compile; it then fails by itself
    private Set<String> virtualTablesOf(String sql) {
        var addresses = new HashSet<String>();
        Program.read(connection, sql, instruction -> {
            if (OPENS_VIRTUAL_TABLE.contains(instruction.opcode())) addresses.add(instruction.text());
        });
        return addresses;
    }
}
