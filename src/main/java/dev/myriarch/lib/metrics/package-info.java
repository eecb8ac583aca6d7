/**
 * Counters, gauges, histograms and their Prometheus text exposition. Start with {@link
 * MetricRegistry}.
 */
@NullMarked
package dev.myriarch.lib.metrics;

import org.jspecify.annotations.NullMarked;
