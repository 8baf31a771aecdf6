// SPDX-License-Identifier: Apache-2.0
/// As much JSON as the driver reads and writes.
package org.rqlite.jdbc.json;
