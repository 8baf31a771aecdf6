// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Optional;

/// Some whole statements of a SQL text that is loaded in parts.
///
/// @param sql without those that open and end transactions, switch foreign keys off, or write statistics; each
///     ends in a semicolon
/// @param line of the text where it begins, from 1 on
/// @param statistics whether there were rows of the planner's statistics
/// @param unchecked whether foreign keys were switched off
/// @param fault why the text cannot be loaded, and what to do instead
public record DumpPart(String sql, long line, boolean statistics, boolean unchecked, Optional<String> fault) {}
