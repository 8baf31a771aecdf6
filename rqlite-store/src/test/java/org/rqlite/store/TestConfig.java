// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.nio.file.Path;

/// Builds a [StoreConfig] that differs from the defaults in a few parts.
final class TestConfig {
    private final StoreConfig defaults;
    private StoreConfig.Identity identity = StoreConfig.Identity.DEFAULT;
    private StoreConfig.Addresses addresses;
    private StoreConfig.Forming forming = StoreConfig.Forming.DEFAULT;
    private StoreConfig.Ending ending = StoreConfig.Ending.DEFAULT;
    private StoreConfig.Raft raft = StoreConfig.Raft.DEFAULT;
    private StoreConfig.Snapshots snapshots = StoreConfig.Snapshots.DEFAULT;
    private StoreConfig.Sqlite sqlite = StoreConfig.Sqlite.DEFAULT;
    private StoreConfig.Transactions transactions = StoreConfig.Transactions.DEFAULT;

    private StoreConfig.Host host = StoreConfig.Host.ownProcess();
    private boolean foreignKeys;

    TestConfig(Path folder, StoreConfig.Addresses addresses) {
        this.defaults = StoreConfig.of(folder, addresses);
        this.addresses = addresses;
    }

    TestConfig with(StoreConfig.Identity other) {
        identity = other;
        return this;
    }

    TestConfig with(StoreConfig.Addresses other) {
        addresses = other;
        return this;
    }

    TestConfig with(StoreConfig.Forming other) {
        forming = other;
        return this;
    }

    TestConfig with(StoreConfig.Ending other) {
        ending = other;
        return this;
    }

    TestConfig with(StoreConfig.Raft other) {
        raft = other;
        return this;
    }

    TestConfig with(StoreConfig.Snapshots other) {
        snapshots = other;
        return this;
    }

    TestConfig with(StoreConfig.Sqlite other) {
        sqlite = other;
        return this;
    }

    TestConfig with(StoreConfig.Transactions other) {
        transactions = other;
        return this;
    }

    TestConfig with(StoreConfig.Host other) {
        host = other;
        return this;
    }

    TestConfig withForeignKeys(boolean on) {
        foreignKeys = on;
        return this;
    }

    StoreConfig build() {
        return new StoreConfig(
                defaults.dataFolder(),
                identity,
                addresses,
                foreignKeys,
                forming,
                ending,
                raft,
                snapshots,
                sqlite,
                defaults.verifyInterval(),
                defaults.slowThreshold(),
                transactions,
                StoreConfig.Capture.DEFAULT,
                StoreConfig.Upkeep.DEFAULT,
                StoreConfig.Transport.DEFAULT,
                host);
    }
}
