// SPDX-License-Identifier: Apache-2.0
/// What the JDBC objects ask of a database, whichever way leads to it.
package org.rqlite.jdbc.transport;
