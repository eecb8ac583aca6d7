package dev.myriarch.lib.telemetry;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.metrics.MetricType;
import dev.myriarch.lib.metrics.Sample;
import dev.myriarch.lib.proto.Otlp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Metrics as messages of opentelemetry-proto. They keep the names that {@code /metrics} gives them,
 * so that dashboards and alerts fit both ways.
 */
final class MetricRecords {
    private static final Otlp.AggregationTemporality CUMULATIVE =
            Otlp.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;

    private final long since;
    private final long now;

    /**
     * @param since when the counters began
     */
    MetricRecords(Instant since, Instant now) {
        this.since = Records.nanos(since);
        this.now = Records.nanos(now);
    }

    /** A {@code Metric} for each one that has a series. */
    List<byte[]> of(List<MetricRegistry.Reading> readings) {
        return readings.stream()
                .filter(reading -> !reading.samples().isEmpty())
                .map(this::of)
                .toList();
    }

    private byte[] of(MetricRegistry.Reading reading) {
        MetricRegistry.Definition definition = reading.definition();
        Otlp.Points.Builder points = Otlp.Points.newBuilder();
        if (definition.type() == MetricType.HISTOGRAM) {
            points.addAllDataPoints(histograms(definition, reading.samples()));
        } else {
            reading.samples().forEach(sample -> points.addDataPoints(number(definition, sample)));
        }
        Otlp.Metric.Builder metric =
                Otlp.Metric.newBuilder()
                        .setName(definition.name())
                        .setDescription(definition.help())
                        .setUnit(unit(definition.name()));
        Otlp.Metric.Builder complete =
                switch (definition.type()) {
                    case GAUGE -> metric.setGauge(points);
                    case COUNTER ->
                            metric.setSum(
                                    points.setAggregationTemporality(CUMULATIVE)
                                            .setIsMonotonic(true));
                    case HISTOGRAM ->
                            metric.setHistogram(points.setAggregationTemporality(CUMULATIVE));
                };
        return complete.build().toByteArray();
    }

    /** Names end with their unit, and with {@code _total} behind it. */
    private static String unit(String name) {
        String bare = name.endsWith("_total") ? name.substring(0, name.length() - 6) : name;
        if (bare.endsWith("_seconds")) {
            return "s";
        }
        return bare.endsWith("_bytes") ? "By" : "";
    }

    private ByteString number(MetricRegistry.Definition definition, Sample sample) {
        Otlp.NumberDataPoint.Builder point =
                Otlp.NumberDataPoint.newBuilder()
                        .setTimeUnixNano(now)
                        .setAsDouble(sample.value())
                        .addAllAttributes(labels(definition, sample.labels()));
        if (definition.type() != MetricType.GAUGE) {
            point.setStartTimeUnixNano(since);
        }
        return point.build().toByteString();
    }

    private static List<ByteString> labels(
            MetricRegistry.Definition definition, List<String> values) {
        Map<String, Value> labels = new LinkedHashMap<>();
        for (int at = 0; at < values.size(); at++) {
            labels.put(definition.labels().get(at), Value.of(values.get(at)));
        }
        return OtlpEncoding.attributes(labels);
    }

    /** The samples of each series come one after the other and end with the count. */
    private List<ByteString> histograms(
            MetricRegistry.Definition definition, List<Sample> samples) {
        List<ByteString> points = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        List<Double> bounds = new ArrayList<>();
        long before = 0;
        double sum = 0;
        for (Sample sample : samples) {
            switch (sample.suffix()) {
                case "_bucket" -> {
                    long upTo = (long) sample.value();
                    counts.add(upTo - before);
                    before = upTo;
                    sample.bound()
                            .filter(bound -> !bound.equals("+Inf"))
                            .map(Double::parseDouble)
                            .ifPresent(bounds::add);
                }
                case "_sum" -> sum = sample.value();
                default -> {
                    points.add(
                            Otlp.HistogramDataPoint.newBuilder()
                                    .setStartTimeUnixNano(since)
                                    .setTimeUnixNano(now)
                                    .setCount((long) sample.value())
                                    .setSum(sum)
                                    .addAllBucketCounts(counts)
                                    .addAllExplicitBounds(bounds)
                                    .addAllAttributes(labels(definition, sample.labels()))
                                    .build()
                                    .toByteString());
                    counts.clear();
                    bounds.clear();
                    before = 0;
                }
            }
        }
        return points;
    }
}
