// SPDX-License-Identifier: Apache-2.0
/// Makes a data directory the only node of a new cluster, for `rqlited recover`.
package org.rqlite.store.recovery;
