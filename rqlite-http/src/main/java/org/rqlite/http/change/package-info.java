// SPDX-License-Identifier: Apache-2.0
/// The JSON of changes, which the feed and the webhook share.
package org.rqlite.http.change;
