// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

/// Lets tests of other packages end a store as a kill would.
public final class Crashes {
    private Crashes() {}

    public static void crash(Store store) {
        store.abandon();
    }

    /// Has the thread die that looks after a store.
    public static void killWatch(Store store) {
        store.raft().watch(() -> {
            throw new OutOfMemoryError("of the test");
        });
    }
}
