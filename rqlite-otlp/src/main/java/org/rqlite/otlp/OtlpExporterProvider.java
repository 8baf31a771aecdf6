// SPDX-License-Identifier: Apache-2.0
package org.rqlite.otlp;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Exporter;
import org.rqlite.api.metrics.ExporterProvider;

/// Provides the protocol `otlp`.
public final class OtlpExporterProvider implements ExporterProvider {
    /// For the service loader.
    public OtlpExporterProvider() {}

    @Override
    public String protocol() {
        return "otlp";
    }

    @Override
    public Exporter open(HostPort collector, Supplier<Optional<SSLContext>> tls, Map<String, String> environment) {
        return new OtlpExporter(collector, tls, OtlpConfig.of(environment));
    }
}
