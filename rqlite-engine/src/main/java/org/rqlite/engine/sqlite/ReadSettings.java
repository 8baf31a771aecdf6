// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// What the readers take over from the writer, so that a read gives the same on either.
record ReadSettings(boolean foreignKeys, boolean caseSensitiveLike, ComputingSchema schema) {}
