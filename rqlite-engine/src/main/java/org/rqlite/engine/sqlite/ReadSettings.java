// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// What the readers take over from the writer, so that a read gives the same on either.
///
/// @param schemaVersion see [SchemaFacts#version]
/// @param schemaEnlarges see [SchemaFacts#enlarges]
record ReadSettings(boolean foreignKeys, boolean caseSensitiveLike, long schemaVersion, boolean schemaEnlarges) {}
