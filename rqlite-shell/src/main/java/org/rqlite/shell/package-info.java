// SPDX-License-Identifier: Apache-2.0
/// The program `rqlite`: its command line, and the wiring of its parts.
package org.rqlite.shell;
