# SPDX-License-Identifier: Apache-2.0
# The parts of the OpenTelemetry Collector that the tests need, for the collector's own builder.
dist:
  name: otelcol
  output_path: otelcol-build
receivers:
  - gomod: go.opentelemetry.io/collector/receiver/otlpreceiver v0.165.0
exporters:
  - gomod: go.opentelemetry.io/collector/exporter/debugexporter v0.165.0
providers:
  - gomod: go.opentelemetry.io/collector/confmap/provider/envprovider v1.71.0
  - gomod: go.opentelemetry.io/collector/confmap/provider/fileprovider v1.71.0
