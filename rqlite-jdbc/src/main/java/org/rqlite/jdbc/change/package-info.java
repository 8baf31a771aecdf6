// SPDX-License-Identifier: Apache-2.0
/// What a [org.rqlite.jdbc.ChangeFeed] tells its listener.
package org.rqlite.jdbc.change;
