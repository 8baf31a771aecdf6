// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Prerequisites;

/// A real OpenTelemetry Collector, which prints what it receives.
record Collector(Process process, Path output) implements AutoCloseable {
    /// Starts one on loopback.
    ///
    /// @param settings more members of its gRPC server, in YAML's flow style
    static Collector start(Path home, int port, String settings) throws IOException {
        var config = Files.writeString(home.resolve("collector.yaml"), """
                receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d", %s}}}}
                exporters: {debug: {verbosity: detailed}}
                service:
                  telemetry: {metrics: {level: none}, logs: {sampling: {enabled: false}}}
                  pipelines: {metrics: {receivers: [otlp], exporters: [debug]}}
                """.formatted(port, settings));
        var output = home.resolve("collector.log");
        var builder = new ProcessBuilder(Prerequisites.program("otelcol").toString(), "--config", config.toString());
        var collector = new Collector(
                builder.redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
        if (Eventually.within(Duration.ofSeconds(60), () -> collector.printed().contains("Everything is ready")))
            return collector;
        collector.close();
        throw new AssertionError("the collector did not come up: " + collector.printed());
    }

    String printed() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What it has printed of a metric the last time, in one line; empty if nothing.
    String latest(String name) {
        var text = printed();
        int start = text.lastIndexOf("Name: " + name + "\n");
        return start < 0
                ? ""
                : text.substring(start)
                        .split("Metric #", 2)[0]
                        .replaceAll("\\s+(-> )?", " ")
                        .strip();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
