// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.engine.log.LoggedRequest;

/// A request to be drafted, with its limits.
///
/// @param request as it would enter the log; its budget of steps applies to each of its texts
/// @param textTimeMax the longest time for one text; exceeding it is the same as using up the budget
/// @param timeMax the longest time for the whole request
/// @param roomBytes the disk space that the request may need on each node
/// @param cancelled why it must stop, if it must; called from another thread
public record DraftRequest(
        LoggedRequest request,
        Duration textTimeMax,
        Duration timeMax,
        long roomBytes,
        Supplier<Optional<String>> cancelled) {}
