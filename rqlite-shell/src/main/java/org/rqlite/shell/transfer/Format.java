// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// Reads the rows of one file, as often as it is asked to.
sealed interface Format permits CsvFormat, JsonFormat {
    /// As many as SQLite allows in a table by default.
    int COLUMNS_MAX = 2000;

    /// Hands on each row.
    ///
    /// @throws ShellException at the first line that is malformed
    void read(BufferedReader text, Consumer<Line> rows) throws IOException;

    /// The name of each position in a row; empty where there is none. Complete after the first [#read].
    List<String> names();

    /// What was detected, for the user.
    String description();
}
