// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.util.Optional;
/// Gives the bytes of a database file that is to be loaded. Used once.

@FunctionalInterface
public interface DatabaseSource {
    /// Hands the bytes over in their order, on the calling thread; may wait for them, within bounds of its own.
    /// Returns when the file is whole; what it throws before that ends the load with nothing changed.
    ///
    /// @param sink takes the bytes
    void copyTo(BackupSink sink);

    /// The key under which a database file is loaded once.
    ///
    /// @return empty if there is none
    default Optional<IdempotencyKey> key() {
        return Optional.empty();
    }

    /// The same bytes under a key.
    ///
    /// @param key in the place of [#key()]
    /// @return a source that reads from this one
    default DatabaseSource with(IdempotencyKey key) {
        var bytes = this;
        return new DatabaseSource() {
            @Override
            public void copyTo(BackupSink sink) {
                bytes.copyTo(sink);
            }

            @Override
            public Optional<IdempotencyKey> key() {
                return Optional.of(key);
            }
        };
    }
}
