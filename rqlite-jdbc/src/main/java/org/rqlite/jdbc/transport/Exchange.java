// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.sql.SQLException;
import java.util.List;

/// One [Call] and its answer. However often it has to be sent, its writes are carried out once.
public interface Exchange {
    /// Sends the call and waits for its answer. May be called once.
    ///
    /// @return one result for each statement, up to the first that has failed
    /// @throws SQLException if the call as a whole has failed
    List<Result> run() throws SQLException;

    /// Asks the database to stop the call, which then fails or, if it is too late, ends as usual. Any thread.
    void cancel() throws SQLException;
}
