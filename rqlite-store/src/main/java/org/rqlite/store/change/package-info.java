// SPDX-License-Identifier: Apache-2.0
/// What is captured, and the files that keep the changes. Indexes count from 1 here, as `raft_index` does.
package org.rqlite.store.change;
