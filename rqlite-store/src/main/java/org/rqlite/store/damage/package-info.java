// SPDX-License-Identifier: Apache-2.0
/// Finds out what is wrong with a data directory, and which cure is safe for its cluster. Changes nothing.
package org.rqlite.store.damage;
