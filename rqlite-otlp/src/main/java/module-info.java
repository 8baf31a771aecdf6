// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Sends metrics to an OpenTelemetry collector, by OTLP over gRPC. Exports nothing.
@NullMarked
module org.rqlite.otlp {
    requires io.netty.common;
    requires io.netty.transport;
    requires org.rqlite.api;
    requires org.rqlite.thirdparty.otlp;
    requires static org.jspecify;

    provides org.rqlite.api.metrics.ExporterProvider with
            org.rqlite.otlp.OtlpExporterProvider;
}
