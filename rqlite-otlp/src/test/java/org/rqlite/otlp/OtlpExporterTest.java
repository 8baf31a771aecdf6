// SPDX-License-Identifier: Apache-2.0
package org.rqlite.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.disco.HostPort;
import org.rqlite.api.metrics.Distribution;
import org.rqlite.api.metrics.Distribution.Bucket;
import org.rqlite.api.metrics.Exporter;
import org.rqlite.api.metrics.Metric;
import org.rqlite.api.metrics.Sample;

class OtlpExporterTest {
    private static final String TIMES = "start_time_unix_nano: 1000000000 time_unix_nano: 2000000000";
    private static final String CUMULATIVE = "aggregation_temporality: AGGREGATION_TEMPORALITY_CUMULATIVE";

    private Server server;
    private volatile Metadata headers;
    private volatile ExportMetricsServiceRequest request;
    private volatile Consumer<StreamObserver<ExportMetricsServiceResponse>> answer = rejecting(0);

    @BeforeEach
    void start() throws IOException {
        var handler = ServerCalls.<ExportMetricsServiceRequest, ExportMetricsServiceResponse>asyncUnaryCall(
                (received, out) -> {
                    request = received;
                    answer.accept(out);
                });
        var service = ServerServiceDefinition.builder(MetricsServiceGrpc.SERVICE_NAME)
                .addMethod(MetricsServiceGrpc.getExportMethod(), (call, received) -> {
                    headers = received;
                    return handler.startCall(call, received);
                });
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service.build())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void aBucketHoldsOnlyItsOwnAndRqlitesNameHasTheLatestDuration() throws IOException {
        var buckets = List.of(new Bucket(1, 2), new Bucket(5, 2), new Bucket(Double.POSITIVE_INFINITY, 3));

        export(
                Map.of(),
                new Sample.Times(Metric.of("a", "A.").inRqlite("db.duration_us"), new Distribution(buckets, 8, 0.5)));

        assertThat(metrics())
                .containsExactly(
                        "name: 'a' description: 'A.' histogram { data_points { " + TIMES
                                + " count: 3 sum: 8.0 bucket_counts: 2 bucket_counts: 0 bucket_counts: 1"
                                + " explicit_bounds: 1.0 explicit_bounds: 5.0 } " + CUMULATIVE + " }",
                        "name: 'rqlite.db.duration_us' unit: 'us' gauge { data_points {"
                                + " time_unix_nano: 2000000000 as_int: 500000 } }");
    }

    @Test
    void rqlitesNameAddsLabelsUpAndReplacesTheNameThatPrometheusWouldGiveIt() throws IOException {
        var metric = Metric.of("rqlite_db_bytes_total", "A.").inRqlite("db.bytes");

        export(Map.of(), new Sample.Total(metric.with("k", "a"), 2), new Sample.Total(metric.with("k", "b"), 3));

        assertThat(metrics())
                .containsExactly("name: 'rqlite.db.bytes' sum { data_points { " + TIMES + " as_int: 5 } " + CUMULATIVE
                        + " is_monotonic: true }");
    }

    @Test
    void sendsTheHeadersAndTheCompressionOfTheEnvironment() throws IOException {
        export(Map.of(
                "OTEL_EXPORTER_OTLP_HEADERS",
                "general=1",
                "OTEL_EXPORTER_OTLP_METRICS_HEADERS",
                "Authorization = Basic%20a+b==, tenant=x,",
                "OTEL_EXPORTER_OTLP_COMPRESSION",
                "gzip"));

        assertThat(headers.toString())
                .contains("authorization=Basic a+b==", "tenant=x", "grpc-encoding=gzip")
                .doesNotContain("general");
    }

    @ParameterizedTest
    @CsvSource({
        "HEADERS, secret",
        "HEADERS, a=%secret",
        "HEADERS, a secret=b",
        "HEADERS, a=secret%0A",
        "TIMEOUT, 10s",
        "COMPRESSION, zip"
    })
    void aMalformedVariableIsNamedWithoutItsValue(String suffix, String value) {
        assertThatThrownBy(() -> export(Map.of("OTEL_EXPORTER_OTLP_" + suffix, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("OTEL_EXPORTER_OTLP_" + suffix + " must be")
                .hasMessageNotContaining("secret");
    }

    @Test
    void givesUpOnACollectorThatDoesNotAnswer() {
        answer = _ -> {};

        assertThatThrownBy(() -> export(Map.of("OTEL_EXPORTER_OTLP_TIMEOUT", "100")))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("DEADLINE_EXCEEDED");
    }

    @Test
    void aRefusalNamesTheCure() {
        answer = out ->
                out.onError(Status.UNAUTHENTICATED.withDescription("no token").asException());

        assertThatThrownBy(() -> export(Map.of()))
                .hasMessage("UNAUTHENTICATED: no token; check the credentials in OTEL_EXPORTER_OTLP_HEADERS");
    }

    @Test
    void rejectedPointsAreAFailure() {
        answer = rejecting(2);

        assertThatThrownBy(() -> export(Map.of())).hasMessage("the collector rejected 2 data points: a remark");
    }

    private static Consumer<StreamObserver<ExportMetricsServiceResponse>> rejecting(int points) {
        var response = ExportMetricsServiceResponse.newBuilder();
        response.getPartialSuccessBuilder().setRejectedDataPoints(points).setErrorMessage("a remark");
        return out -> {
            out.onNext(response.build());
            out.onCompleted();
        };
    }

    private void export(Map<String, String> environment, Sample... samples) throws IOException {
        try (var exporter = new OtlpExporterProvider()
                .open(new HostPort("localhost", server.getPort()), Optional::empty, environment)) {
            exporter.export(new Exporter.Batch(
                    "n1", "v1", Instant.ofEpochSecond(1), Instant.ofEpochSecond(2), List.of(samples)));
        }
    }

    private List<String> metrics() {
        return request.getResourceMetrics(0).getScopeMetrics(0).getMetricsList().stream()
                .map(metric -> TextFormat.printer().shortDebugString(metric).replace('"', '\''))
                .toList();
    }
}
