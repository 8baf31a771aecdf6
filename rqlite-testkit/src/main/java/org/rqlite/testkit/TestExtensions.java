// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Real SQLite extensions.
public final class TestExtensions {
    private TestExtensions() {}

    /// The library of sqlite-vec.
    public static Path vectors() {
        return Prerequisites.program("vec0.so");
    }

    /// Compiles `tiny.c`.
    ///
    /// @param file the library to make; its name begins with `tiny.`
    /// @param version what `tiny_version()` says
    /// @param options of the compiler
    public static Path tiny(Path file, int version, String... options) throws IOException, InterruptedException {
        Prerequisites.require(
                Files.exists(Path.of("/usr/include/sqlite3ext.h")),
                "sqlite3ext.h is missing: install the package libsqlite3-dev");
        var command = new ArrayList<>(
                List.of(Prerequisites.program("gcc").toString(), "-shared", "-fPIC", "-DVERSION=" + version));
        command.addAll(List.of(options));
        command.addAll(List.of("-o", file.toString(), "-x", "c", "-"));
        var compiler = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var source = Objects.requireNonNull(TestExtensions.class.getResourceAsStream("tiny.c"));
                var input = compiler.getOutputStream()) {
            source.transferTo(input);
        }
        var said = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        if (compiler.waitFor() != 0) throw new AssertionError(said);
        return file;
    }
}
