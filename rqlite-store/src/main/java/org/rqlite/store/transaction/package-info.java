// SPDX-License-Identifier: Apache-2.0
/// Transactions that span several requests.
package org.rqlite.store.transaction;
