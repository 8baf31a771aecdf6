// SPDX-License-Identifier: Apache-2.0
package org.rqlite.otlp;

import io.grpc.Metadata;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// What OpenTelemetry's environment variables ask for (<https://opentelemetry.io/docs/specs/otel/protocol/exporter/>).
///
/// @param attributes of the resource
/// @param headers of each request; they may hold secrets
/// @param timeoutMillis of one export
/// @param compression as gRPC names it
record OtlpConfig(Map<String, String> attributes, Metadata headers, int timeoutMillis, String compression) {
    private static final int TIMEOUT_MILLIS = 10_000;

    /// Reads the variables.
    ///
    /// @throws IllegalArgumentException if one is wrong; the message does not repeat its value
    static OtlpConfig of(Map<String, String> environment) {
        return new OtlpConfig(
                Variable.of(environment, "OTEL_RESOURCE_ATTRIBUTES").pairs(),
                Variable.ofExporter(environment, "HEADERS").headers(),
                Variable.ofExporter(environment, "TIMEOUT").millis(),
                Variable.ofExporter(environment, "COMPRESSION").compression());
    }

    private record Variable(String name, String value) {
        static Variable of(Map<String, String> environment, String name) {
            return new Variable(name, environment.getOrDefault(name, "").strip());
        }

        static Variable ofExporter(Map<String, String> environment, String suffix) {
            var specific = of(environment, "OTEL_EXPORTER_OTLP_METRICS_" + suffix);
            return specific.value.isEmpty() ? of(environment, "OTEL_EXPORTER_OTLP_" + suffix) : specific;
        }

        Map<String, String> pairs() {
            var pairs = new TreeMap<String, String>();
            for (var pair : value.split(",", -1)) {
                if (pair.isBlank()) continue;
                var parts = pair.split("=", 2);
                if (parts.length < 2 || parts[0].isBlank()) throw mustBe("a list such as key=value,key=value");
                pairs.put(parts[0].strip(), decoded(parts[1].strip()));
            }
            return pairs;
        }

        private String decoded(String text) {
            try { // a plus is no space here: tokens in Base64 have it
                return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException _) {
                throw mustBe("percent-encoded: write % as %25");
            }
        }

        Metadata headers() {
            var headers = new Metadata();
            pairs().forEach((key, text) -> {
                // gRPC would drop another value, with a line in the log at each export
                if (!key.matches("[\\w.-]+(?<!-bin)") || !text.matches("\\p{Print}*"))
                    throw mustBe("a list of header names with values in printable ASCII");
                headers.put(Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER), text);
            });
            return headers;
        }

        int millis() {
            if (!value.matches("[0-9]{0,9}")) throw mustBe("a number of milliseconds, such as 10000");
            return value.matches("0*") ? TIMEOUT_MILLIS : Integer.parseInt(value); // no wait is without a limit
        }

        String compression() {
            return switch (value) {
                case "", "none" -> "identity";
                case "gzip" -> value;
                default -> throw mustBe("gzip or none");
            };
        }

        private IllegalArgumentException mustBe(String what) {
            return new IllegalArgumentException(name + " must be " + what);
        }
    }
}
