// SPDX-License-Identifier: Apache-2.0
package org.rqlite.otlp;

import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.api.metrics.Exporter.Batch;
import org.rqlite.api.metrics.Sample;

/// Turns samples into a request of OTLP, under the names of both `/metrics` and rqlite.
final class OtlpRequest {
    private static final String SCOPE =
            "github.com/rqlite/rqlite/v10/otlp"; // pipelines made for rqlite may select by it

    private final Map<String, Metric.Builder> metrics = new TreeMap<>();
    private final Map<String, NumberDataPoint.Builder> variables = new HashMap<>();
    private final long startNanos;
    private final long timeNanos;

    private OtlpRequest(Batch batch) {
        startNanos = ChronoUnit.NANOS.between(Instant.EPOCH, batch.start());
        timeNanos = ChronoUnit.NANOS.between(Instant.EPOCH, batch.time());
    }

    static ExportMetricsServiceRequest of(Batch batch, Map<String, String> moreAttributes) {
        var attributes = new TreeMap<>(moreAttributes);
        attributes.put("service.name", "rqlite");
        attributes.put("service.version", batch.version());
        attributes.put("service.instance.id", batch.nodeId());

        var request = ExportMetricsServiceRequest.newBuilder();
        var resource = request.addResourceMetricsBuilder();
        attributes.forEach((key, value) -> resource.getResourceBuilder().addAttributes(attribute(key, value)));
        var scope = resource.addScopeMetricsBuilder();
        scope.getScopeBuilder().setName(SCOPE);
        new OtlpRequest(batch).convert(batch.samples()).forEach(scope::addMetrics);
        return request.build();
    }

    private Iterable<Metric.Builder> convert(List<Sample> samples) {
        for (var sample : samples) {
            add(sample);
            for (var name : sample.metric().rqlite()) addVariable("rqlite." + name, sample);
        }
        // Prometheus stores rqlite.http.requests as rqlite_http_requests_total, and would mix the two
        for (var name : variables.keySet()) metrics.remove(name.replace('.', '_') + "_total");
        return metrics.values();
    }

    private void add(Sample sample) {
        var metric =
                metric(sample.metric().name()).setDescription(sample.metric().help());
        var labels = sample.metric().label().stream()
                .map(label -> attribute(label.name(), label.value()))
                .toList();
        switch (sample) {
            case Sample.Total total ->
                point(metric, sample).addAllAttributes(labels).setAsDouble(total.value());
            case Sample.Level level ->
                point(metric, sample).addAllAttributes(labels).setAsDouble(level.value());
            case Sample.Times times -> addHistogram(metric, labels, times);
        }
    }

    private void addHistogram(Metric.Builder metric, List<KeyValue> labels, Sample.Times times) {
        var point = metric.getHistogramBuilder()
                .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPointsBuilder()
                .setStartTimeUnixNano(startNanos)
                .setTimeUnixNano(timeNanos)
                .addAllAttributes(labels)
                .setCount(times.distribution().count())
                .setSum(times.distribution().sum());
        long below = 0; // a bucket of OTLP does not include the lower ones
        for (var bucket : times.distribution().buckets()) {
            if (Double.isFinite(bucket.bound())) point.addExplicitBounds(bucket.bound());
            point.addBucketCounts(bucket.count() - below);
            below = bucket.count();
        }
    }

    // as in /debug/vars: samples of one name add up, and a duration is the latest one
    private void addVariable(String name, Sample sample) {
        var metric = metric(name);
        if (name.endsWith("_bytes")) metric.setUnit("By");
        long value = switch (sample) {
            case Sample.Total total -> (long) total.value();
            case Sample.Level level -> (long) level.value();
            case Sample.Times times -> {
                var micros = name.endsWith("_us");
                metric.setUnit(micros ? "us" : "ms");
                yield Math.round(times.distribution().last() * (micros ? 1e6 : 1e3));
            }
        };
        var point = variables.computeIfAbsent(name, _ -> point(metric, sample));
        point.setAsInt(point.getAsInt() + value);
    }

    private Metric.Builder metric(String name) {
        return metrics.computeIfAbsent(name, _ -> Metric.newBuilder().setName(name));
    }

    private NumberDataPoint.Builder point(Metric.Builder metric, Sample sample) {
        if (!(sample instanceof Sample.Total))
            return metric.getGaugeBuilder().addDataPointsBuilder().setTimeUnixNano(timeNanos);
        return metric.getSumBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPointsBuilder()
                .setStartTimeUnixNano(startNanos)
                .setTimeUnixNano(timeNanos);
    }

    private static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }
}
