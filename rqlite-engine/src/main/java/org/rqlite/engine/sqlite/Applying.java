// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import org.rqlite.engine.log.LoggedRequest;

/// The statement of the log that the writer runs.
///
/// @param request the object that was passed to [SqliteEngine#apply]
/// @param sql the statement's text, without the values of its parameters
public record Applying(LoggedRequest request, String sql) {}
