// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;

/// A statement that is given its text at each execution.
final class PlainStatement extends RqliteStatement {
    PlainStatement(RqliteConnection connection) {
        super(connection);
    }

    @Override
    Script parse(String sql) throws SQLException {
        checkOpen();
        Script script = Script.parse(sql);
        if (script.parameterCount() == 0) return script;
        throw new SQLNonTransientException("the SQL text has parameters: use a PreparedStatement", "07001");
    }
}
