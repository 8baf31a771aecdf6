// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.rqlite.api.TextEncoding;
import org.rqlite.api.disco.DiscoveryConfigException;
import org.rqlite.disco.config.DiscoveryConfig;
import org.rqlite.disco.config.JsonDocument;
import org.rqlite.security.SecurityFileException;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;

/// The settings of `-cdc-config`, with rqlite's names and defaults.
///
/// @param url empty for the standard output; it may hold a password
/// @param tableFilter a regular expression that matches a part of the name of each table that is sent
/// @param markInterval between two notes of the delivered index in the log
public record WebhookConfig(
        Optional<URI> url,
        String serviceId,
        boolean rowIdsOnly,
        String tableFilter,
        TlsConfig tls,
        Batches batches,
        Duration markInterval,
        Attempts attempts) {
    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final String STDOUT = "stdout";

    /// When a batch is sent.
    ///
    /// @param entriesMax of the log, not rows
    /// @param delayMax after its first entry
    public record Batches(long entriesMax, Duration delayMax) {}

    /// How a batch is sent again.
    ///
    /// @param timeout of one attempt
    /// @param countMax after which the batch is dropped
    public record Attempts(
            Duration timeout, long countMax, boolean exponential, Duration backoffMin, Duration backoffMax) {
        /// The pause after so many failures. As in rqlite, an exponential one is doubled before its first use.
        Duration backoff(long failures) {
            if (!exponential) return backoffMin;
            return Duration.ofNanos(
                    Math.min((long) (backoffMin.toNanos() * Math.pow(2, (double) failures)), backoffMax.toNanos()));
        }
    }

    /// Reads the value of the flag: `stdout`, a URL, or the path of a file.
    ///
    /// @return empty for an empty value
    /// @throws WebhookConfigException if it cannot be used
    public static Optional<WebhookConfig> read(String flag) {
        if (flag.isEmpty()) return Optional.empty();
        var isEndpoint = flag.equals(STDOUT) || flag.matches("(?s)[A-Za-z][A-Za-z0-9+]+://.*");
        var failure = "failed to create CDC config: " + (isEndpoint ? "" : flag + ": ");
        try {
            var config = of(DiscoveryConfig.parse(
                    isEndpoint ? "{\"endpoint\":" + JsonDocument.quoted(flag) + "}" : text(Path.of(flag))));
            if (config.isSecure()) Tls.read("cdc", config.tls());
            return Optional.of(config);
        } catch (NoSuchFileException | InvalidPathException _) {
            throw new WebhookConfigException(failure
                    + "no such file: give stdout, a URL with http:// or https://, or the path of a settings file");
        } catch (AccessDeniedException _) {
            throw new WebhookConfigException(failure + "permission denied");
        } catch (CharacterCodingException _) {
            throw new WebhookConfigException(failure + "it is not UTF-8 or UTF-16 text");
        } catch (IOException | DiscoveryConfigException e) {
            throw new WebhookConfigException(failure + e.getMessage());
        } catch (SecurityFileException e) {
            throw new WebhookConfigException("failed to build TLS config: " + e.getMessage());
        }
    }

    private static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX)
                throw new IOException("it is longer than 1 MB: give the path of the settings file");
            return TextEncoding.decode(bytes);
        }
    }

    private static WebhookConfig of(DiscoveryConfig json) {
        var size = json.whole("max_batch_size", Integer.MIN_VALUE, Integer.MAX_VALUE)
                .orElse(0);
        var tries = json.whole("transmit_max_retries", Integer.MIN_VALUE, Integer.MAX_VALUE)
                .orElse(0);
        var config = new WebhookConfig(
                url(json),
                json.text("service_id").orElse(""),
                json.toggle("row_ids_only").orElse(false),
                filter(json),
                tls(json.section("tls")),
                new Batches(size > 0 ? size : 10, duration(json, "max_batch_delay", Duration.ofMillis(200))),
                duration(json, "high_watermark_interval", Duration.ofSeconds(1)),
                new Attempts(
                        duration(json, "transmit_timeout", Duration.ofSeconds(5)),
                        tries > 0 ? tries : Long.MAX_VALUE,
                        isExponential(json),
                        duration(json, "transmit_min_backoff", Duration.ofSeconds(1)),
                        duration(json, "transmit_max_backoff", Duration.ofSeconds(30))));
        json.end();
        return config;
    }

    private static Optional<URI> url(DiscoveryConfig json) {
        var text = json.text("endpoint").orElse("");
        if (text.equalsIgnoreCase(STDOUT)) return Optional.empty();
        try {
            var url = new URI(text);
            var scheme = Objects.requireNonNullElse(url.getScheme(), "");
            if (text.isEmpty()) json.fault("endpoint is missing: give a URL, or stdout");
            else if (!scheme.matches("(?i)https?"))
                json.fault(
                        "cdc: unsupported scheme \"" + scheme + "\": give a URL with http:// or https://, or stdout");
            else if (url.toURL().getHost().isEmpty() || url.toURL().getPort() > 65_535)
                json.fault("endpoint has no valid host and port");
            return Optional.of(url);
        } catch (URISyntaxException | IOException _) { // their messages may show a password
            json.fault("endpoint is not a valid URL: write special characters as %XX");
            return Optional.empty();
        }
    }

    private static String filter(DiscoveryConfig json) {
        var filter = json.text("table_filter").orElse("").replace("(?P<", "(?<");
        // Java would take the name of such a class for a list of characters
        if (filter.matches("(?s).*\\[:\\^?[a-z]+:\\].*"))
            json.fault("table_filter has a class such as [:alpha:]: write \\p{Alpha} or a-zA-Z");
        try {
            return Pattern.compile(filter).pattern();
        } catch (PatternSyntaxException e) {
            json.fault("table_filter is not a regular expression: " + e.getDescription());
            return "";
        }
    }

    private static TlsConfig tls(DiscoveryConfig json) {
        var certificate = json.text("cert_file").map(Path::of);
        var key = json.text("key_file").map(Path::of);
        if (certificate.isPresent() != key.isPresent()) json.fault("tls needs both cert_file and key_file, or neither");
        return new TlsConfig(
                certificate.flatMap(own -> key.map(secret -> new TlsConfig.Pair(own, secret))),
                json.text("ca_cert_file").map(Path::of),
                new TlsConfig.Verify(false, ""),
                new TlsConfig.Verify(
                        !json.toggle("insecure_skip_verify").orElse(false),
                        json.text("server_name").orElse("")));
    }

    private static boolean isExponential(DiscoveryConfig json) {
        var key = "transmit_retry_policy";
        if (!json.isText(key)) return json.whole(key, 0, 1).orElse(0) == 1;
        var policy = json.text(key).orElse("linear").toLowerCase(Locale.ROOT);
        if (!policy.matches("(linear|exponential)(retrypolicy)?"))
            json.fault(key + " must be \"linear\" or \"exponential\"");
        return policy.startsWith("exponential");
    }

    private static Duration duration(DiscoveryConfig json, String key, Duration usual) {
        var duration = json.duration(key).filter(Duration::isPositive).orElse(usual);
        if (duration.toMillis() == 0 && !key.equals("max_batch_delay"))
            json.fault(key + " is below a millisecond: a number counts nanoseconds, so give a text such as \"5s\"");
        return duration;
    }

    boolean isSecure() {
        return url.filter(given -> given.getScheme().equalsIgnoreCase("https")).isPresent();
    }

    /// The destination without user, password and query, which may be secrets.
    @Override
    public String toString() {
        return url.map(given -> given.toString().replaceFirst("//[^/?]*@", "//").replaceFirst("\\?.*", ""))
                .orElse(STDOUT);
    }
}
