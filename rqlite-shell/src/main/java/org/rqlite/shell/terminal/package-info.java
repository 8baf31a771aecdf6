// SPDX-License-Identifier: Apache-2.0
/// Editing at a terminal, by JLine.
package org.rqlite.shell.terminal;
