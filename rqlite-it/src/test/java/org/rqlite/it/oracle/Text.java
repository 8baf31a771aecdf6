// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.List;
import java.util.stream.Stream;

/// One SQL string of a request, which has one result.
record Text(List<String> statements) {
    static Text of(String... statements) {
        return new Text(List.of(statements));
    }

    static boolean reads(String statement) {
        return statement.startsWith("SELECT");
    }

    static boolean changesRows(String statement) {
        return Stream.of("INSERT", "REPLACE", "UPDATE", "DELETE").anyMatch(statement::startsWith);
    }

    boolean readsOnly() {
        return statements.stream().allMatch(Text::reads);
    }

    String sql() {
        return String.join("; ", statements);
    }
}
