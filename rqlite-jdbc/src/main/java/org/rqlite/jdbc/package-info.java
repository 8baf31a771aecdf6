// SPDX-License-Identifier: Apache-2.0
/// The two ways to a connection: the driver and the data source.
package org.rqlite.jdbc;
