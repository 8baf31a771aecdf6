// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/// A savepoint. SQLite knows it by its number alone, so the application's names may be anything and may repeat.
final class RqliteSavepoint implements Savepoint {
    private final int number;
    private final @Nullable String name;

    RqliteSavepoint(int number, @Nullable String name) {
        this.number = number;
        this.name = name;
    }

    String sqlName() {
        return "jdbc_savepoint_" + number;
    }

    @Override
    public int getSavepointId() throws SQLException {
        if (name != null) throw Errors.misuse("a named savepoint has no id: use getSavepointName");
        return number;
    }

    @Override
    public String getSavepointName() throws SQLException {
        if (name == null) throw Errors.misuse("the savepoint has no name: use getSavepointId");
        return name;
    }
}
