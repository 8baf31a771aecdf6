// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// What the flags of one node ask to be captured. The union of the wishes of all members is in force (C1).
///
/// @param keep how long changes are kept for feeds, which need all tables with their values; zero for no feeds
/// @param webhookTables a regular expression for the tables of the node's webhook; empty without a webhook
/// @param webhookValues whether the webhook sends values
public record CaptureWish(Duration keep, Optional<String> webhookTables, boolean webhookValues) {
    /// Nothing is to be captured.
    public static final CaptureWish NONE = new CaptureWish(Duration.ZERO, Optional.empty(), false);

    /// Checks the bounds.
    public CaptureWish {
        if (keep.isNegative()) throw new IllegalArgumentException("changes-keep must not be negative: " + keep);
        var _ = webhookTables.map(Pattern::compile);
    }
}
