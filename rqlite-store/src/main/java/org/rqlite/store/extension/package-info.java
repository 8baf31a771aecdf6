// SPDX-License-Identifier: Apache-2.0
/// SQLite extensions: their files on this node, and the agreement of the members on one set.
package org.rqlite.store.extension;
