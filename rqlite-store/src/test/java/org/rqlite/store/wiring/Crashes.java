// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wiring;

/// Lets tests of other packages end a store as a kill would.
public final class Crashes {
    private Crashes() {}

    public static void crash(Store store) {
        store.crash();
    }
}
