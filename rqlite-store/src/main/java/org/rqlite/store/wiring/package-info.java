// SPDX-License-Identifier: Apache-2.0
/// The `Store`, which opens, connects and closes the parts of a node.
package org.rqlite.store.wiring;
