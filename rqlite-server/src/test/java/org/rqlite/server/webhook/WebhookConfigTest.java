// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.security.TlsConfig;

class WebhookConfigTest {
    @TempDir
    Path folder;

    private WebhookConfig read(String json) throws IOException {
        return WebhookConfig.read(
                        Files.writeString(folder.resolve("cdc.json"), json).toString())
                .orElseThrow();
    }

    @Test
    void aUrlHasTheDefaultsOfRqliteAndShowsNoSecret() {
        var config = WebhookConfig.read("http://me:secret@my_host:8080/in?token=secret")
                .orElseThrow();

        assertThat(config).hasToString("http://my_host:8080/in");
        assertThat(config.batches()).isEqualTo(new WebhookConfig.Batches(10, Duration.ofMillis(200)));
        assertThat(config.markInterval()).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.attempts())
                .isEqualTo(new WebhookConfig.Attempts(
                        Duration.ofSeconds(5), Long.MAX_VALUE, false, Duration.ofSeconds(1), Duration.ofSeconds(30)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "\"ExponentialRetryPolicy\""})
    void eachKeyCounts(String policy) throws IOException {
        var config = read("""
                {"endpoint": "STDOUT", "service_id": "s", "row_ids_only": true, "table_filter": "^t",
                 "tls": {"ca_cert_file": "a", "cert_file": "c", "key_file": "k", "insecure_skip_verify": true,
                         "server_name": "n"},
                 "max_batch_size": 3, "max_batch_delay": 4000000, "high_watermark_interval": "5s",
                 "transmit_timeout": "6s", "transmit_max_retries": 7, "transmit_retry_policy": %s,
                 "transmit_min_backoff": "2s", "transmit_max_backoff": "9s"}""".formatted(policy));

        var tls = new TlsConfig(
                Optional.of(new TlsConfig.Pair(Path.of("c"), Path.of("k"))),
                Optional.of(Path.of("a")),
                new TlsConfig.Verify(false, ""),
                new TlsConfig.Verify(false, "n"));
        assertThat(config)
                .isEqualTo(new WebhookConfig(
                        Optional.empty(),
                        "s",
                        true,
                        "^t",
                        tls,
                        new WebhookConfig.Batches(3, Duration.ofMillis(4)),
                        Duration.ofSeconds(5),
                        new WebhookConfig.Attempts(
                                Duration.ofSeconds(6), 7, true, Duration.ofSeconds(2), Duration.ofSeconds(9))));
        assertThat(Stream.of(1, 2, 3, 5000)
                        .map(failures -> config.attempts().backoff(failures).toSeconds()))
                .containsExactly(4L, 8L, 9L, 9L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                            | endpoint is missing
            {"endpoint": "kafka://a"}                                     | cdc: unsupported scheme "kafka"
            {"endpoint": "http://me:a secret@a"}                          | not a valid URL
            {"endpoint": "http:///a"}                                     | no valid host
            {"endpoint": "stdout", "table_filter": "("}                   | not a regular expression
            {"endpoint": "stdout", "table_filter": "[[:alpha:]]"}         | a-zA-Z
            {"endpoint": "stdout", "transmit_timeout": 5}                 | counts nanoseconds
            {"endpoint": "stdout", "transmit_retry_policy": "fast"}       | "linear" or "exponential"
            {"endpoint": "stdout", "row_id_only": true}                   | did you mean row_ids_only
            {"endpoint": "stdout", "tls": {"cert_file": "c"}}             | both cert_file and key_file
            {"endpoint": "https://a", "tls": {"ca_cert_file": "missing"}} | failed to build TLS config
            """)
    void aFaultIsNamed(String json, String message) {
        assertThatThrownBy(() -> read(json))
                .isInstanceOf(WebhookConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }
}
