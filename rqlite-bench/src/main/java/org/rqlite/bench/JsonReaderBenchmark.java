// SPDX-License-Identifier: Apache-2.0
package org.rqlite.bench;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;
import org.rqlite.jdbc.json.JsonReader;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Time to turn rows of an integer, a real and a text into objects, by the driver's reader and by Jackson's.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class JsonReaderBenchmark {
    private static final JsonFactory JACKSON = new JsonFactory();

    /// Rows in the result.
    @Param({"1", "1000"})
    int rows;

    private byte[] json = new byte[0];

    /// Makes the rows.
    @Setup
    public void prepare() {
        json = IntStream.range(0, rows)
                .mapToObj(i -> "[" + (1000 + i) + "," + i + ".25,\"the name of person " + i + "\"]")
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /// The driver's reader.
    ///
    /// @param values takes the values
    /// @throws IOException never
    @Benchmark
    public void driver(Blackhole values) throws IOException {
        var reader = new JsonReader(new ByteArrayInputStream(json));
        reader.beginArray();
        while (reader.hasItem()) {
            reader.beginArray();
            while (reader.hasItem()) values.consume(reader.scalar());
        }
    }

    /// Jackson's.
    ///
    /// @param values takes the values
    @Benchmark
    public void jackson(Blackhole values) {
        try (var parser = JACKSON.createParser(ObjectReadContext.empty(), new ByteArrayInputStream(json))) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isNumeric()) values.consume(parser.getNumberValue());
                else if (token.isScalarValue()) values.consume(parser.getString());
            }
        }
    }
}
