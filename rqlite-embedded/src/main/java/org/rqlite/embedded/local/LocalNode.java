// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded.local;

import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.api.Services;
import org.rqlite.security.Authorizer;

/// What a connection needs of the node in its JVM. Any thread.
///
/// @param services asked at each use
/// @param authorizer has the users of `-auth`
/// @param memoryBytes the node's part of the heap
/// @param ending why the node serves no more; empty as long as it does
public record LocalNode(
        Supplier<Services> services,
        Authorizer authorizer,
        String version,
        long memoryBytes,
        Supplier<Optional<String>> ending) {
    private static final long CALL_BYTES_MAX = 64 << 20; // as the HTTP API has it

    /// The size of the largest call. A write is on the heap several times until it has been applied.
    long callBytesMax() {
        return Math.min(CALL_BYTES_MAX, memoryBytes / 4);
    }

    boolean hasEnded() {
        return ending.get().isPresent();
    }
}
