// SPDX-License-Identifier: Apache-2.0
/// The objects of JDBC, which reach the database through a `Transport`.
///
/// The interfaces of JDBC are too wide for one file each. Methods that only refuse, or only convert and pass on, are
/// therefore default methods of narrower interfaces, and the classes keep what has state.
package org.rqlite.jdbc.sql;
