// SPDX-License-Identifier: Apache-2.0
/// Nodes in containers for the tests of an application: [RqliteContainer] is one node, and [RqliteCluster] is three.
@NullMarked
package org.rqlite.testcontainers;

import org.jspecify.annotations.NullMarked;
