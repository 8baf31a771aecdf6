// SPDX-License-Identifier: Apache-2.0
/// What the shell must know of SQL text, which may be incomplete while it is typed.
package org.rqlite.shell.sql;
