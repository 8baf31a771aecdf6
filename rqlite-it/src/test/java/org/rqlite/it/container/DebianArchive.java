// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.container;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.rqlite.it.fault.Command;
import org.rqlite.testkit.Prerequisites;

/// The files of a small Debian that can boot, made of its packages once a build.
public final class DebianArchive {
    // a download and most of a minute of one processor, which it shares with the other tests
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private DebianArchive() {}

    /// Makes it, or takes what an earlier run has made.
    ///
    /// @param release its name
    public static Path of(String release) throws IOException {
        var archive = Path.of(System.getProperty("basedir", ""), "target", "debian-" + release + "-base.tar")
                .toAbsolutePath();
        try (var lock = FileChannel.open(Path.of(archive + ".lock"), CREATE, WRITE);
                var held = lock.lock()) { // tests run in several processes
            assertThat(held.isValid()).isTrue();
            if (!Files.exists(archive)) make(release, archive);
        }
        return archive;
    }

    private static void make(String release, Path archive) throws IOException {
        var program = Prerequisites.program("mmdebstrap").toString();
        var part = Path.of(archive + ".part"); // not to be taken for whole
        var ended = Command.ended(
                LONGEST,
                Map.of(),
                List.of(
                        program,
                        "--quiet",
                        "--format=tar",
                        "--variant=required",
                        "--dpkgopt=force-unsafe-io", // or it syncs each file, and holds up every node that does
                        "--include=systemd-sysv,ca-certificates",
                        release,
                        part.toString()));
        assertThat(ended.status()).as(ended.said()).isZero();
        Files.move(part, archive, StandardCopyOption.ATOMIC_MOVE);
    }
}
