// SPDX-License-Identifier: Apache-2.0
/// Runs `VACUUM` and `PRAGMA optimize` at intervals.
package org.rqlite.store.upkeep;
