// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.rqlite.api.Request;

/// A request that this node forwards, and how long it waits for the answer.
///
/// @param request as its client sent it
/// @param number under which this node lists it as running; 0 to send none
/// @param timeout longest wait for all of the answer, unless it is extended
/// @param extended whether to go on waiting after `timeout` for a request that was sent; must not block
public record Outbound(Request request, long number, Duration timeout, BooleanSupplier extended) {}
