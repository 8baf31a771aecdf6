// SPDX-License-Identifier: Apache-2.0
/// Serves the kept changes to feeds and to the webhook, and keeps capture in step with the flags of the
/// members.
package org.rqlite.store.feed;
