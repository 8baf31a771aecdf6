// SPDX-License-Identifier: Apache-2.0
/// A transaction that outlives the loss of its node, over any transport.
package org.rqlite.jdbc.transaction;
