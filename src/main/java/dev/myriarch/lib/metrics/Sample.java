package dev.myriarch.lib.metrics;

import java.util.List;
import java.util.Optional;

/**
 * One line of the exposition. A histogram has several for the same labels, one after the other: the
 * buckets, each with what the ones before it hold, the sum and the count.
 *
 * @param suffix appended to the name of the metric; empty, {@code _bucket}, {@code _sum} or {@code
 *     _count}
 * @param labels the values, in the order of the names
 * @param bound value of the label {@code le}
 */
public record Sample(String suffix, List<String> labels, Optional<String> bound, double value) {
    public Sample {
        labels = List.copyOf(labels);
    }

    static Sample of(List<String> labels, double value) {
        return new Sample("", labels, Optional.empty(), value);
    }
}
