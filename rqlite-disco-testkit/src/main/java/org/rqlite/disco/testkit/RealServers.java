// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.opentest4j.TestAbortedException;
import org.rqlite.testkit.Prerequisites;

/// Decides by which means a machine runs real servers.
///
/// As a binary, or as a container from an image that `.ci/test-images` makes. Where one is missing its tests are
/// skipped; with `CI` set they fail. `REAL_SERVERS=binary` says that this machine can run
/// no containers: their tests are skipped then, and the same ones with binaries remain.
public final class RealServers {
    private static final String IMAGES = "rqlite-test/";
    private static final Duration INSPECTION = Duration.ofSeconds(10);

    private final Map<String, String> environment;

    private RealServers(Map<String, String> environment) {
        this.environment = environment;
    }

    /// By which means a server runs.
    public enum Kind {
        /// A process of this machine.
        BINARY,
        /// A container of its Docker engine.
        CONTAINER
    }

    /// By the environment of this process.
    ///
    /// @return ready to start servers
    public static RealServers ofThisMachine() {
        return new RealServers(System.getenv());
    }

    /// Starts a server and waits until it serves.
    ///
    /// @param kind by which means
    /// @param command how
    /// @return the server, which the caller closes
    public RealServer start(Kind kind, ServerCommand command) {
        return switch (kind) {
            case BINARY -> BinaryServer.start(Prerequisites.program(command.name()), command, folder(command));
            case CONTAINER -> ContainerServer.start(image(command.name()), command, folder(command));
        };
    }

    private String image(String name) {
        if ("binary".equals(environment.get("REAL_SERVERS"))) {
            throw new TestAbortedException("REAL_SERVERS=binary leaves containers out: unset it where Docker runs");
        }
        var image = IMAGES + name;
        if (inEngine(image)) return image;
        throw Prerequisites.missing("the Docker image " + image + " is missing: start Docker and run .ci/test-images");
    }

    /// Asks by the command, since Testcontainers would look for its own images in a registry.
    private static boolean inEngine(String image) {
        try {
            var inspection = new ProcessBuilder("docker", "image", "inspect", image)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (inspection.waitFor(INSPECTION.toMillis(), TimeUnit.MILLISECONDS)) return inspection.exitValue() == 0;
            inspection.destroyForcibly();
            return false;
        } catch (IOException _) { // no such command
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static Path folder(ServerCommand command) {
        try {
            return Files.createTempDirectory("rqlite-test-" + command.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
