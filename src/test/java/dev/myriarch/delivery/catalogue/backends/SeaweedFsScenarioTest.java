package dev.myriarch.delivery.catalogue.backends;

import static dev.myriarch.delivery.catalogue.backends.StarterHost.awaitSame;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.orders;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.JsonPaths;
import dev.myriarch.testing.ListenPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entry s3 against the S3 API of a real SeaweedFS, which checks the signatures. */
final class SeaweedFsScenarioTest {
    private static final DateTimeFormatter PARTITION =
            DateTimeFormatter.ofPattern("'year='uuuu'/month='MM'/day='dd'/hour='HH'/minute='mm")
                    .withZone(ZoneOffset.UTC);

    private final int port = ListenPorts.next();
    private final S3Bucket bucket = new S3Bucket("http://127.0.0.1:" + port, "archive");

    @Test
    void archivesTheStartersDataAndLosesNoneInAnOutage(@TempDir Path folder) throws IOException {
        Path program = BackendProcess.installed("seaweedfs", getClass());
        String entry =
                "s3 interval=1s bucket=%s region=%s endpoint=%s"
                        .formatted(bucket.name(), S3Bucket.REGION, bucket.endpoint());
        Instant started = Instant.now();
        try (BackendProcess backend = seaweedFs(program, folder);
                StarterHost host =
                        StarterHost.with(
                                folder.resolve("host"),
                                StarterHost.Collector.current("otelcol-s3"),
                                entry,
                                entry + " --name=errors prefix=errors minSeverity=ERROR")) {
            backend.start();
            bucket.create();
            host.variable("AWS_ACCESS_KEY_ID", S3Bucket.ACCESS_KEY);
            host.variable("AWS_SECRET_ACCESS_KEY", S3Bucket.SECRET_KEY);
            host.variable("AWS_EC2_METADATA_DISABLED", "true");
            host.variable("AWS_CONFIG_FILE", "/dev/null");
            host.variable("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
            host.variable("TZ", "Asia/Tokyo");
            host.start();
            StoredLog.send(host);
            host.sendTraces(Shop.BEFORE_OUTAGE);
            awaitAll(host);

            host.outage(
                    backend,
                    "awss3/s3",
                    () -> {
                        host.send("metrics", Shop.metrics());
                        host.sendTraces(Shop.DURING_OUTAGE);
                        host.writeOrders(Shop.DURING_OUTAGE);
                    });

            awaitAll(host);
            StoredLog.assertComplete(logs("otel"), started);
            assertSpans();
            assertMetric();
            assertKeysHaveTheTimeInUtc(started);
        }
    }

    private BackendProcess seaweedFs(Path program, Path folder) throws IOException {
        Files.writeString(
                folder.resolve("s3.json"),
                """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """
                        .formatted(S3Bucket.ACCESS_KEY, S3Bucket.SECRET_KEY));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                program.toString(),
                                "server",
                                "-dir=.",
                                "-ip=127.0.0.1",
                                "-ip.bind=127.0.0.1",
                                "-master.telemetry=false",
                                "-master.volumeSizeLimitMB=64",
                                "-volume.max=32",
                                "-volume.preStopSeconds=0",
                                "-filer.localSocket=filer.sock",
                                "-s3",
                                "-s3.config=s3.json",
                                "-s3.localSocket=s3.sock",
                                "-s3.port.iceberg=0",
                                "-s3.port=" + port,
                                "-s3.port.grpc=" + ListenPorts.next()));
        for (String server : List.of("master", "volume", "filer")) {
            command.add("-%s.port=%d".formatted(server, ListenPorts.next()));
            command.add("-%s.port.grpc=%d".formatted(server, ListenPorts.next()));
        }
        return new BackendProcess(command, folder, bucket::listBuckets);
    }

    private void awaitAll(StarterHost host) {
        awaitSame(() -> orders(logs("otel")), host::linesAtGateway);
        awaitSame(() -> orders(logs("errors")), () -> StoredLog.declined(host));
        awaitSame(this::traces, host::tracesAtGateway);
    }

    private void assertSpans() {
        List<Value> spans = spans();
        assertThat(Json.write(new Value.Sequence(spans))).doesNotContain(Shop.SECRETS);
        for (int order : traces()) {
            assertThat(spans)
                    .filteredOn(span -> text(span.at("traceId")).equals(Shop.traceId(order)))
                    .anySatisfy(span ->
                            assertThat(text(span.at("parentSpanId"))).isEqualTo(Shop.spanId(order)))
                    .anySatisfy(span -> {
                        assertThat(text(span.at("spanId"))).isEqualTo(Shop.spanId(order));
                        assertThat(time(span.at("startTimeUnixNano"))).isEqualTo(Shop.time(order));
                        assertThat(attributes(span)).containsEntry("pin", "****");
                        assertThat(Json.write(span.at("links"))).contains(Shop.traceId(order - 1));
                    });
        }
    }

    private void assertMetric() {
        Await.patiently(
                () -> "an object with metrics among " + bucket.keys(),
                BackendProcess.LIMIT,
                () -> !bucket.read("otel", "metrics").isEmpty());
        String path = "resourceMetrics.scopeMetrics.metrics.gauge.dataPoints";
        assertThat(JsonPaths.all(bucket.read("otel", "metrics"), path))
                .extracting(point -> text(point.at("asInt")) + " " + time(point.at("timeUnixNano")))
                .containsOnly("7 " + Shop.time(0));
    }

    private void assertKeysHaveTheTimeInUtc(Instant started) {
        String first = PARTITION.format(started);
        String last = PARTITION.format(Instant.now());
        assertThat(bucket.keys())
                .allMatch(key -> key.endsWith(".json.gz"))
                .extracting(key -> key.substring(key.indexOf('/') + 1, key.lastIndexOf('/')))
                .allSatisfy(partition -> assertThat(partition).isBetween(first, last));
    }

    private List<StoredLog> logs(String prefix) {
        List<StoredLog> logs = new ArrayList<>();
        for (Value group : JsonPaths.all(bucket.read(prefix, "logs"), "resourceLogs")) {
            for (Value record : JsonPaths.all(List.of(group), "scopeLogs.logRecords")) {
                Map<String, String> fields = attributes(record);
                fields.putAll(attributes(group.at("resource")));
                boolean hasTime = record.entriesOrEmpty().containsKey("timeUnixNano");
                logs.add(
                        new StoredLog(
                                text(record.at("body").at("stringValue")),
                                time(record.at(hasTime ? "timeUnixNano" : "observedTimeUnixNano")),
                                text(record.at("severityText"))
                                        + " "
                                        + text(record.at("severityNumber")),
                                text(record.at("traceId")) + "-" + text(record.at("spanId")),
                                fields));
            }
        }
        return logs;
    }

    private List<Value> spans() {
        return JsonPaths.all(bucket.read("otel", "traces"), "resourceSpans.scopeSpans.spans");
    }

    private Set<Integer> traces() {
        return spans().stream()
                .flatMap(span -> Stream.ofNullable(attributes(span).get("order.id")))
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, String> attributes(Value owner) {
        return StoredLog.flatten(map(owner.at("attributes")));
    }

    /** Decodes OTLP's list of keys and typed values. */
    private static Value map(Value pairs) {
        return new Value.Mapping(
                pairs.elementsOrEmpty().stream()
                        .collect(
                                Collectors.toMap(
                                        pair -> text(pair.at("key")),
                                        pair -> untyped(pair.at("value")))));
    }

    private static Value untyped(Value typed) {
        Value value = typed.entriesOrEmpty().values().iterator().next();
        return value instanceof Value.Mapping ? map(value.at("values")) : value;
    }

    private static Instant time(Value nanos) {
        return Instant.EPOCH.plus(Long.parseLong(text(nanos)), ChronoUnit.NANOS);
    }
}
