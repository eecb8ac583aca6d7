package dev.myriarch.fleet.dataflow.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class EncodedMetricTest {
    private static final Set<String> WANTED = Set.of("receiver", "exporter", "data_type");

    @Test
    void readsRecordedAndMergedMetricsAsTheGeneratedParserDoes() throws IOException {
        List<ByteString> metrics = recorded();
        assertThat(metrics).hasSizeGreaterThan(100);
        Random random = Seeds.random();
        for (ByteString metric : metrics) {
            assertSameAsGenerated(metric);
            assertSameAsGenerated(metric.concat(metrics.get(random.nextInt(metrics.size()))));
        }
    }

    private static void assertSameAsGenerated(ByteString bytes) throws IOException {
        Otlp.Metric expected = Otlp.Metric.parseFrom(bytes);
        List<EncodedMetric.Point> expectedPoints = new ArrayList<>();
        for (ByteString each :
                (expected.hasSum() ? expected.getSum() : expected.getGauge()).getDataPointsList()) {
            expectedPoints.add(point(Otlp.NumberDataPoint.parseFrom(each)));
        }
        EncodedMetric metric = EncodedMetric.of(bytes);
        List<EncodedMetric.Point> points = new ArrayList<>();
        boolean _ = metric.readPoints(WANTED, points::add);
        assertThat(metric.name()).isEqualTo(expected.getName());
        assertThat(metric.isSum()).isEqualTo(expected.hasSum());
        assertThat(points).isEqualTo(expectedPoints);
    }

    private static EncodedMetric.Point point(Otlp.NumberDataPoint point) throws IOException {
        Map<String, String> attributes = new HashMap<>();
        for (ByteString each : point.getAttributesList()) {
            Otlp.KeyValue pair = Otlp.KeyValue.parseFrom(each);
            attributes.put(pair.getKey(), OtlpDecoding.text(pair.getValue()));
        }
        attributes.keySet().retainAll(WANTED);
        return new EncodedMetric.Point(
                point.getStartTimeUnixNano(),
                point.getTimeUnixNano(),
                point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble(),
                attributes);
    }

    private static List<ByteString> recorded() throws IOException {
        List<ByteString> metrics = new ArrayList<>();
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(
                        Path.of("src/test/resources/self-telemetry"), "*-metrics-2.pb.gz")) {
            all.forEach(files::add);
        }
        for (Path file : files.stream().sorted().toList()) {
            try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                ByteString resource = Otlp.ExportRequest.parseFrom(in).getResources(0);
                for (ByteString scope : Otlp.ResourceRecords.parseFrom(resource).getScopesList()) {
                    metrics.addAll(Otlp.ScopeRecords.parseFrom(scope).getRecordsList());
                }
            }
        }
        return metrics;
    }
}
