// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.nio.file.Path;
import java.time.Duration;

/// How one node opens its database.
///
/// @param databaseFile the main file; made if it is missing, and then its folder must exist
/// @param readers most short reads that run at a time; long reads get further connections
/// @param readQueueSizeMax most reads that wait for a reader; beyond it a read is refused
/// @param valueSizeMax most bytes of one text, BLOB or row; the same on every node
/// @param mmap whether readers map the file into memory: faster, but an I/O error then ends the process
/// @param readTimeMax longest a read may hold back a snapshot that was asked for twice
/// @param longReadAge how long a read runs before it counts as long and no longer holds up others
/// @param damage is asked when SQLite reports corruption
/// @param memory the part of the Java heap from which the limits on values and results are derived
/// @param extensions of SQLite, which belong to this database alone
public record EngineConfig(
        Path databaseFile,
        int readers,
        int readQueueSizeMax,
        int valueSizeMax,
        boolean mmap,
        Duration readTimeMax,
        Duration longReadAge,
        DamageCheck damage,
        Memory memory,
        Extensions extensions) {
    /// The part of the Java heap that a node may plan with.
    ///
    /// @param bytes its size
    /// @param shared whether the heap is that of an application in which the node is embedded
    public record Memory(long bytes, boolean shared) {
        /// The whole heap of this process.
        ///
        /// @return not shared
        public static Memory wholeHeap() {
            return new Memory(Runtime.getRuntime().maxMemory(), false);
        }
    }

    /// Checks the bounds.
    public EngineConfig {
        if (readers < 1) throw new IllegalArgumentException("readers must be at least 1: " + readers);
        if (readQueueSizeMax < 1) {
            throw new IllegalArgumentException("read queue must hold at least 1: " + readQueueSizeMax);
        }
        if (valueSizeMax < 1024)
            throw new IllegalArgumentException("value size must be at least 1024: " + valueSizeMax);
        if (!readTimeMax.isPositive()) throw new IllegalArgumentException("read time must be positive: " + readTimeMax);
        if (!longReadAge.isPositive()) {
            throw new IllegalArgumentException("age of a long read must be positive: " + longReadAge);
        }
    }

    /// Creates settings in which a read is long after 100 ms.
    ///
    /// @param databaseFile the main file
    /// @param readers most short reads that run at a time
    /// @param readQueueSizeMax most reads that wait for a reader
    /// @param valueSizeMax most bytes of one text, BLOB or row
    /// @param mmap whether readers map the file into memory
    /// @param readTimeMax longest a read may hold back a snapshot that was asked for twice
    public EngineConfig(
            Path databaseFile,
            int readers,
            int readQueueSizeMax,
            int valueSizeMax,
            boolean mmap,
            Duration readTimeMax) {
        this(
                databaseFile,
                readers,
                readQueueSizeMax,
                valueSizeMax,
                mmap,
                readTimeMax,
                Duration.ofMillis(100),
                DamageCheck.NONE,
                Memory.wholeHeap(),
                Extensions.NONE);
    }

    /// The same settings with another check for damage.
    ///
    /// @param check of the files
    /// @return the settings
    public EngineConfig with(DamageCheck check) {
        return new EngineConfig(
                databaseFile,
                readers,
                readQueueSizeMax,
                valueSizeMax,
                mmap,
                readTimeMax,
                longReadAge,
                check,
                memory,
                extensions);
    }

    /// The same settings with another part of the heap.
    ///
    /// @param other in place of [#memory()]
    /// @return the settings
    public EngineConfig with(Memory other) {
        return new EngineConfig(
                databaseFile,
                readers,
                readQueueSizeMax,
                valueSizeMax,
                mmap,
                readTimeMax,
                longReadAge,
                damage,
                other,
                extensions);
    }

    /// The same settings with other extensions.
    public EngineConfig with(Extensions others) {
        return new EngineConfig(
                databaseFile,
                readers,
                readQueueSizeMax,
                valueSizeMax,
                mmap,
                readTimeMax,
                longReadAge,
                damage,
                memory,
                others);
    }

    /// The usual settings: two readers a processor, 1,024 reads waiting, values up to 128 MB, ten
    /// minutes.
    ///
    /// @param databaseFile the main file
    /// @return the settings
    public static EngineConfig of(Path databaseFile) {
        var readers = 2 * Runtime.getRuntime().availableProcessors();
        return new EngineConfig(databaseFile, readers, 1024, 128 << 20, true, Duration.ofMinutes(10));
    }
}
