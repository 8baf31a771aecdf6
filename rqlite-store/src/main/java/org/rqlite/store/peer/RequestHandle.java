// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import org.rqlite.engine.sqlite.Cancellation;

/// Identifies and stops a request that another node forwards by a call of its own.
///
/// @param senderNumber the number under which that node lists the request as running; 0 if it did not send one
/// @param cancellation cancelled when that node no longer waits
public record RequestHandle(long senderNumber, Cancellation cancellation) {}
