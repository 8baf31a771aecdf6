// SPDX-License-Identifier: Apache-2.0
/// Statements and transactions, in the form of rqlite's API and in the exact form.
package org.rqlite.shell.database;
