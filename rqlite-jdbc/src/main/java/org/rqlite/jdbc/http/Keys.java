// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/// The idempotency keys of one connection: `NAME.NUMBER.SINCE`. Any thread.
final class Keys {
    private final String name = UUID.randomUUID().toString().replace("-", "");
    private final AtomicLong number = new AtomicLong();
    private final AtomicLong since = new AtomicLong();

    /// A key that has never been sent.
    String next() {
        return name + "." + number.incrementAndGet() + "." + since.get();
    }

    /// Notes an index of the log.
    void told(long index) {
        since.accumulateAndGet(index, Math::max);
    }

    /// Notes the index that came with `key_expired`. It is lower than ours if the cluster was founded anew.
    void expired(long index) {
        since.set(Math.max(0, index));
    }
}
