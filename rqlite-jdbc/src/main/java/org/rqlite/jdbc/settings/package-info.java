// SPDX-License-Identifier: Apache-2.0
/// The URL and the settings of a connection.
package org.rqlite.jdbc.settings;
