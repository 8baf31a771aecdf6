// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rqlite.testkit.Prerequisites;

/// A Java 17, which is the oldest that the JDBC driver runs on.
public final class Java17 {
    private static final List<String> PLACES = List.of(
            "/usr/lib/jvm",
            "/Library/Java/JavaVirtualMachines",
            System.getProperty("user.home") + "/.sdkman/candidates/java",
            System.getProperty("user.home") + "/.jdks");

    private Java17() {}

    /// The launcher of the Java in `JAVA17_HOME`, or else of one in the usual places.
    public static Path java() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("JAVA17_HOME")).map(Path::of),
                        PLACES.stream().map(Path::of).flatMap(Java17::homes))
                .filter(Java17::isJava17)
                .map(home -> home.resolve("bin/java"))
                .findFirst()
                .orElseThrow(() -> Prerequisites.missing(
                        "Java 17 is missing: install the package openjdk-17-jre-headless, or set JAVA17_HOME"));
    }

    private static Stream<Path> homes(Path place) {
        try (var folders = Files.list(place)) {
            return folders.sorted().toList().stream().flatMap(home -> Stream.of(home, home.resolve("Contents/Home")));
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private static boolean isJava17(Path home) {
        try {
            return Files.isExecutable(home.resolve("bin/java"))
                    && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"17");
        } catch (IOException _) {
            return false;
        }
    }
}
