package dev.myriarch.lib.metrics;

import java.util.List;

/** What a registry holds. */
sealed interface Metric permits Counter, Gauge, ComputedMetric, Histogram {
    MetricRegistry.Definition definition();

    List<Sample> samples();
}
