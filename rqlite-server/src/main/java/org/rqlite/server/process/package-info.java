// SPDX-License-Identifier: Apache-2.0
/// What concerns the whole process: signals, halt, heap and profiles. A node needs none of it.
package org.rqlite.server.process;
