package dev.myriarch.lib.metrics;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** The kinds of metrics of the text format that are used here. */
public enum MetricType implements LowerCaseEnum {
    COUNTER,
    GAUGE,
    HISTOGRAM
}
