package dev.myriarch.app.alias.metrics;

import dev.myriarch.lib.metrics.MetricRegistry.Definition;
import dev.myriarch.lib.metrics.MetricRegistry.Reading;
import dev.myriarch.lib.metrics.MetricType;
import dev.myriarch.lib.metrics.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Derives deprecated metrics and labels from the current ones each time they are read. */
public final class MetricAliases {
    /** A deprecated metric with the labels of its replacement. */
    public record Name(
            String name,
            MetricType type,
            String replacement,
            UnaryOperator<List<Sample>> samples) {}

    /** A deprecated label. Its value follows from its replacement, so it adds no series. */
    public record Label(
            String metric, String name, String replacement, UnaryOperator<String> value) {}

    public static final List<Name> NAMES =
            List.of(
                    new Name(
                            "myriarch_assignments_total",
                            MetricType.COUNTER,
                            "myriarch_assignment_duration_seconds",
                            MetricAliases::counts),
                    new Name(
                            "myriarch_bus_dropped_total",
                            MetricType.COUNTER,
                            "myriarch_eventbus_dropped_total",
                            UnaryOperator.identity()),
                    new Name(
                            "myriarch_gitops_syncs_total",
                            MetricType.COUNTER,
                            "myriarch_gitops_sync_total",
                            MetricAliases::errorAsFailed),
                    new Name(
                            "myriarch_job_duration_seconds",
                            MetricType.HISTOGRAM,
                            "myriarch_job_cycle_duration_seconds",
                            UnaryOperator.identity()));

    public static final List<Label> LABELS =
            List.of(
                    new Label(
                            "myriarch_housekeeping_deleted_total",
                            "data",
                            "job",
                            UnaryOperator.identity()),
                    new Label(
                            "myriarch_http_requests_total",
                            "status",
                            "code",
                            code -> code.replaceFirst("^(\\d)\\d\\d$", "$1xx")));

    private MetricAliases() {}

    /** The metric with its deprecated labels, followed by its copies under deprecated names. */
    public static List<Reading> expand(Reading current) {
        String name = current.definition().name();
        Reading labelled = current;
        for (Label label : LABELS) {
            if (label.metric().equals(name)) {
                labelled = withLabel(labelled, label);
            }
        }
        List<Reading> readings = new ArrayList<>(List.of(labelled));
        for (Name alias : NAMES) {
            if (alias.replacement().equals(name)) {
                Definition definition =
                        new Definition(
                                alias.name(),
                                alias.type(),
                                current.definition().labels(),
                                "Deprecated: use " + name + ".");
                readings.add(new Reading(definition, alias.samples().apply(current.samples())));
            }
        }
        return readings;
    }

    private static Reading withLabel(Reading reading, Label label) {
        Definition current = reading.definition();
        int source = current.labels().indexOf(label.replacement());
        String help =
                "%s The label %s is deprecated: use %s."
                        .formatted(current.help(), label.name(), label.replacement());
        return new Reading(
                new Definition(
                        current.name(),
                        current.type(),
                        append(current.labels(), label.name()),
                        help),
                reading.samples().stream()
                        .map(sample ->
                                withLabels(
                                        sample,
                                        append(
                                                sample.labels(),
                                                label.value().apply(sample.labels().get(source)))))
                        .toList());
    }

    private static List<Sample> counts(List<Sample> histogram) {
        return histogram.stream()
                .filter(sample -> sample.suffix().equals("_count"))
                .map(sample -> new Sample("", sample.labels(), sample.bound(), sample.value()))
                .toList();
    }

    private static List<Sample> errorAsFailed(List<Sample> samples) {
        return samples.stream()
                .map(sample ->
                        sample.labels().equals(List.of("error"))
                                ? withLabels(sample, List.of("failed"))
                                : sample)
                .toList();
    }

    private static Sample withLabels(Sample sample, List<String> labels) {
        return new Sample(sample.suffix(), labels, sample.bound(), sample.value());
    }

    private static List<String> append(List<String> texts, String last) {
        return Stream.concat(texts.stream(), Stream.of(last)).toList();
    }
}
