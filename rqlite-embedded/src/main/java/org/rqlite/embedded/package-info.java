// SPDX-License-Identifier: Apache-2.0
/// A node inside an application. [org.rqlite.embedded.EmbeddedNode] is the place to begin.
package org.rqlite.embedded;
