// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What only the text of `CREATE TABLE` tells, because no `PRAGMA` does.
///
/// @param primaryKey the name of that constraint, if it has one
/// @param foreignKeys in the order of their ids in `PRAGMA foreign_key_list`, which is the reverse of the text's
record TableDefinition(Optional<String> primaryKey, boolean autoIncrement, List<ForeignKey> foreignKeys) {
    /// A foreign key.
    ///
    /// @param name empty if it has none
    /// @param deferrability as `DatabaseMetaData.getImportedKeys` reports it
    record ForeignKey(String name, int deferrability) {}

    /// Reads a value of the column `sqlite_schema.sql`.
    static TableDefinition parse(@Nullable Object sql) {
        List<Token> tokens = Token.split(sql == null ? "" : sql.toString());
        boolean autoIncrement = tokens.stream().anyMatch(token -> token.is("AUTOINCREMENT"));
        tokens.removeIf(token -> token.depth() != 1);
        Optional<String> primaryKey = Optional.empty();
        var keys = new ArrayList<ForeignKey>();
        for (int at = 0; at < tokens.size(); at++) {
            if (Token.match(tokens, at, "PRIMARY", "KEY")) {
                primaryKey = nameBefore(tokens, at);
            } else if (Token.match(tokens, at, "REFERENCES")) {
                int start = Token.match(tokens, at - 4, "FOREIGN", "KEY") ? at - 4 : at;
                keys.add(
                        0,
                        new ForeignKey(
                                nameBefore(tokens, start).orElse(""), DatabaseMetaData.importedKeyNotDeferrable));
            } else if (Token.match(tokens, at, "DEFERRABLE")
                    && !Token.match(tokens, at - 1, "NOT")
                    && !keys.isEmpty()) {
                boolean deferred = Token.match(tokens, at + 1, "INITIALLY", "DEFERRED");
                int when = deferred
                        ? DatabaseMetaData.importedKeyInitiallyDeferred
                        : DatabaseMetaData.importedKeyInitiallyImmediate;
                keys.set(0, new ForeignKey(keys.get(0).name(), when));
            }
        }
        return new TableDefinition(primaryKey, autoIncrement, keys);
    }

    private static Optional<String> nameBefore(List<Token> tokens, int at) {
        if (!Token.match(tokens, at - 2, "CONSTRAINT")) return Optional.empty();
        return Optional.of(tokens.get(at - 1).name());
    }
}
