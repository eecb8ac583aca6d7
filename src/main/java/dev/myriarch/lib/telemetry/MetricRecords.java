package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.metrics.MetricType;
import dev.myriarch.lib.metrics.Sample;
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
    private static final int CUMULATIVE = 2;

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
        WireMessage points = new WireMessage();
        if (definition.type() == MetricType.HISTOGRAM) {
            histograms(definition, reading.samples()).forEach(point -> points.message(1, point));
        } else {
            reading.samples().forEach(sample -> points.message(1, number(definition, sample)));
        }
        WireMessage metric =
                new WireMessage()
                        .text(1, definition.name())
                        .text(2, definition.help())
                        .text(3, unit(definition.name()));
        return switch (definition.type()) {
            case GAUGE -> metric.message(5, points).toBytes();
            case COUNTER -> metric.message(7, points.number(2, CUMULATIVE).number(3, 1)).toBytes();
            case HISTOGRAM -> metric.message(9, points.number(2, CUMULATIVE)).toBytes();
        };
    }

    /** Names end with their unit, and with {@code _total} behind it. */
    private static String unit(String name) {
        String bare = name.endsWith("_total") ? name.substring(0, name.length() - 6) : name;
        if (bare.endsWith("_seconds")) {
            return "s";
        }
        return bare.endsWith("_bytes") ? "By" : "";
    }

    private WireMessage number(MetricRegistry.Definition definition, Sample sample) {
        return times(definition)
                .real(4, sample.value())
                .attributes(7, labels(definition, sample.labels()));
    }

    private WireMessage times(MetricRegistry.Definition definition) {
        WireMessage point = new WireMessage().fixed(3, now);
        return definition.type() == MetricType.GAUGE ? point : point.fixed(2, since);
    }

    private static Map<String, Value> labels(
            MetricRegistry.Definition definition, List<String> values) {
        Map<String, Value> labels = new LinkedHashMap<>();
        for (int at = 0; at < values.size(); at++) {
            labels.put(definition.labels().get(at), Value.of(values.get(at)));
        }
        return labels;
    }

    /** The samples of each series come one after the other and end with the count. */
    private List<WireMessage> histograms(
            MetricRegistry.Definition definition, List<Sample> samples) {
        List<WireMessage> points = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        List<Long> bounds = new ArrayList<>();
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
                            .map(bound -> Double.doubleToLongBits(Double.parseDouble(bound)))
                            .ifPresent(bounds::add);
                }
                case "_sum" -> sum = sample.value();
                default -> {
                    points.add(
                            times(definition)
                                    .fixed(4, (long) sample.value())
                                    .real(5, sum)
                                    .fixed(6, counts)
                                    .fixed(7, bounds)
                                    .attributes(9, labels(definition, sample.labels())));
                    counts.clear();
                    bounds.clear();
                    before = 0;
                }
            }
        }
        return points;
    }
}
