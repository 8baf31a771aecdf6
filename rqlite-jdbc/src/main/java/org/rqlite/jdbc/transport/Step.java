// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

/// A statement of a transaction.
///
/// @param rowsMax most rows of its result; zero means all
/// @param before of its earlier run; with a digest, its result is only checked again
public record Step(Sql sql, long rowsMax, Receipt before) {}
