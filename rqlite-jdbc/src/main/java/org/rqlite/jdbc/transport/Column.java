// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

/// One column of a result.
///
/// @param name as SQLite names it
/// @param declaredType as in the table's definition; empty for an expression or a column without a type
/// @param table that the values come from; empty for an expression
public record Column(String name, String declaredType, String table) {}
