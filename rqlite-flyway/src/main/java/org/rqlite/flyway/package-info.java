// SPDX-License-Identifier: Apache-2.0
/// The plugin by which Flyway knows rqlite.
package org.rqlite.flyway;
