// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.rqlite.embedded.EmbeddedNode;

/// The time from the first line of a new JVM until a lone embedded node on a new data directory is ready.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(value = 10, jvmArgs = "--enable-native-access=ALL-UNNAMED") // an application's JVM, without a server's options
public class EmbeddedStartBenchmark {
    private Path directory;
    private EmbeddedNode node;

    /// Makes the directory.
    @Setup
    public void open() throws IOException {
        directory = Files.createTempDirectory("embedded-start");
    }

    /// Returns when the node is ready.
    @Benchmark
    public void start() {
        node = EmbeddedNode.start(directory);
    }

    /// Deletes the directory.
    @TearDown
    public void close() throws IOException {
        node.close();
        TemporaryDatabase.delete(directory);
    }
}
