// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.testkit.TestExtensions;

class ExtensionFilesTest {
    @TempDir
    Path home;

    private Path source;

    @BeforeEach
    void fillADirectory() throws IOException {
        source = Files.createDirectory(home.resolve("source"));
        Files.copy(TestExtensions.vectors(), source.resolve("vec0.so"));
        Files.writeString(source.resolve(".hidden"), "no library");
    }

    @Test
    void takesFilesDirectoriesAndArchivesByTheirContent() throws Exception {
        for (var path : List.of(source, source.resolve("vec0.so"), zip("vec0.so"), tar("gnu"), tar("pax")))
            assertThat(install(path)).containsExactly("vec0.so");
    }

    @Test
    void refusesArchivesThatAreNotFlat() throws IOException {
        Files.createDirectory(source.resolve("below"));

        assertThatThrownBy(() -> install(zip("../vec0.so"))).hasMessageContaining("zip file contains subdirectories");
        assertThatThrownBy(() -> install(tar("gnu"))).hasMessageContaining("tar.gz file contains subdirectories");
    }

    @Test
    void namesWhatIsNoExtension() {
        assertThatThrownBy(() -> install(Files.copy(TestExtensions.vectors(), home.resolve("other.so"))))
                .hasMessageContainingAll("other.so", "sqlite3_other_init");
        assertThatThrownBy(() -> install(Files.writeString(home.resolve("README"), "text")))
                .hasMessageContainingAll("README", "must be a shared library");
        assertThatThrownBy(() -> install(Files.createDirectory(home.resolve("empty"))))
                .hasMessageContaining("there is no extension");
    }

    @Test
    void neverDeletesItsSource() {
        assertThatThrownBy(() -> ExtensionFiles.install(List.of(source), source))
                .hasMessageContaining("move it elsewhere");

        assertThat(source.resolve("vec0.so")).exists();
    }

    private List<String> install(Path path) throws IOException {
        return ExtensionFiles.install(List.of(path), Files.createTempDirectory(home, "copies"))
                .files();
    }

    private Path zip(String entry) throws IOException {
        var file = home.resolve("zipped");
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry(entry));
            Files.copy(source.resolve("vec0.so"), out);
        }
        return file;
    }

    private Path tar(String format) throws Exception {
        var file = home.resolve(format);
        assertThat(new ProcessBuilder(
                                "tar", "--format=" + format, "-czf", file.toString(), "-C", source.toString(), ".")
                        .start()
                        .waitFor())
                .isZero();
        return file;
    }
}
