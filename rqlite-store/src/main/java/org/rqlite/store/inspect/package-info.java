// SPDX-License-Identifier: Apache-2.0
/// Examines a data directory, a database file or another node without opening a store.
package org.rqlite.store.inspect;
