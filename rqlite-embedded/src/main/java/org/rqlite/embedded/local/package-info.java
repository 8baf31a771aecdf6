// SPDX-License-Identifier: Apache-2.0
/// The JDBC driver's way to the node in its own JVM.
package org.rqlite.embedded.local;
