// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// How far a member has applied the log, and how much room its disk has.
///
/// @param id of the member
/// @param commitIndex the last entry that it knows to be committed, counted from 1
/// @param appliedIndex the last entry in its database, counted from 1
/// @param freeBytes on the disk of its data directory
/// @param reserveBytes the part of them that the database may not grow into
public record NodeHealth(String id, long commitIndex, long appliedIndex, long freeBytes, long reserveBytes) {}
