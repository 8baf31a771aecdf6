// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.ErrorCode;

/// Tells by its text what a fault means that has come without a code, from a node below feature level 5.
///
/// Such nodes read our messages in the same way, so these phrases must stay while a cluster may have one.
final class EarlierFaults {
    private static final int FOREIGN_KEY = 787; // SQLite's code
    private static final List<Map.Entry<String, ErrorCode>> BEGINNINGS = List.of(
            Map.entry("stopped:", ErrorCode.STOPPED),
            Map.entry("conflict: ", ErrorCode.CONFLICT),
            Map.entry("lost: ", ErrorCode.LOST),
            Map.entry("busy: ", ErrorCode.BUSY),
            Map.entry("the write was carried out, but ", ErrorCode.CARRIED_OUT),
            Map.entry("the Idempotency-Key was used for a different request", ErrorCode.KEY_REUSED),
            Map.entry("too many wrong passwords from ", ErrorCode.THROTTLED),
            Map.entry("unauthorized", ErrorCode.UNAUTHORIZED));

    private EarlierFaults() {}

    /// Empty if the kind of the fault says all.
    static Optional<ErrorCode> code(String message) {
        return BEGINNINGS.stream()
                .filter(known -> message.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    static int sqliteCode(String message) {
        return message.equals("FOREIGN KEY constraint failed") ? FOREIGN_KEY : 0;
    }

    static boolean isStopping(String refusal) {
        return refusal.equals("this node is stopping");
    }
}
