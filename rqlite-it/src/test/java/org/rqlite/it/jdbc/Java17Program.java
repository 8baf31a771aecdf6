// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.rqlite.it.Java17;
import org.rqlite.jdbc.RqliteDriver;

/// A program of one source file that runs on Java 17, with the driver and the named libraries alone.
final class Java17Program implements AutoCloseable {
    private final Process process;
    private final Path output;

    /// @param libraries a class of each jar besides the driver's
    /// @param command options of the JVM, the main class and its arguments
    Java17Program(Path source, Path folder, List<Class<?>> libraries, String... command) throws IOException {
        var path = Stream.concat(Stream.of(RqliteDriver.class), libraries.stream())
                .map(Java17Program::jar)
                .collect(Collectors.joining(File.pathSeparator));
        var classes = folder.resolve("classes");
        var compiled = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "--release",
                        "17",
                        "-proc:none",
                        "-cp",
                        path,
                        "-d",
                        classes.toString(),
                        source.toString());
        assertThat(compiled).isZero();
        var line = new ArrayList<>(List.of(
                Java17.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", classes + File.pathSeparator + path));
        line.addAll(List.of(command));
        output = folder.resolve("output");
        process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static String jar(Class<?> type) {
        return Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString()))
                .toString();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ends its input, and returns all that it has printed once it has succeeded.
    String finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(this::output).isTrue();
        assertThat(process.exitValue()).as(this::output).isZero();
        return output();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
