// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.rqlite.api.InvalidDatabaseException;

class DownloadTest {
    private static final String TEXT = "SQLite format 3 ".repeat(10_000);

    @Test
    void packedOrNotGivesTheSame() throws IOException {
        for (var stored : List.of(packed(), TEXT.getBytes(UTF_8))) {
            assertThat(unpacked(new ByteArrayInputStream(stored), stored)).isEqualTo(TEXT);
        }
    }

    @Test
    void noChangedByteAndNoCutGivesOtherData() throws IOException {
        var stored = packed();
        for (var at = 0; at < stored.length; at++) {
            var changed = stored.clone();
            changed[at]++;
            for (var damaged : List.of(changed, Arrays.copyOf(stored, at))) {
                try { // gzip's header has bytes that mean nothing, such as a time
                    assertThat(unpacked(new ByteArrayInputStream(damaged), stored))
                            .as("byte %d", at)
                            .isEqualTo(TEXT);
                } catch (InvalidDatabaseException _) { // refused
                }
            }
        }
    }

    @Test
    void aChangedByteWithoutGzipFailsTheChecksum() {
        var changed = TEXT.getBytes(UTF_8);
        changed[5000]++;

        assertThatThrownBy(() -> unpacked(new ByteArrayInputStream(changed), TEXT.getBytes(UTF_8)))
                .hasMessageContaining("it fails its checksum");
    }

    @Test
    void aSourceThatFailsIsNoDamage() throws IOException {
        var stored = packed();
        var closed = InputStream.nullInputStream();
        closed.close();

        assertThatThrownBy(() ->
                        unpacked(new SequenceInputStream(new ByteArrayInputStream(stored, 0, 50), closed), stored))
                .isInstanceOf(IOException.class);
    }

    private static String unpacked(InputStream in, byte[] original) throws IOException {
        var plain = new ByteArrayOutputStream();
        new Download(
                        "here",
                        in,
                        Optional.of(new Download.Sum(
                                HexFormat.of().formatHex(Sha256.digest().digest(original)), true)))
                .unpack(plain::write);
        return plain.toString(UTF_8);
    }

    private static byte[] packed() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(TEXT.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
