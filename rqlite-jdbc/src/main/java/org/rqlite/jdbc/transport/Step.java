// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

/// A statement of a transaction.
///
/// @param rowsMax most rows of its result; zero means all
/// @param expected the digest of the result that it had before, if it is only to be checked again; otherwise empty
public record Step(Sql sql, long rowsMax, String expected) {}
