package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ContentCounters;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.names.ContentCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The content counters of one agent over a period. Immutable.
 *
 * @param reports oldest first; they may be of several collector processes
 */
public record ContentSample(List<FlowSample> reports) {
    /** A report with this many times the usual volume may have records that waited. */
    private static final double BACKLOG = 1.5;

    /** Leaves out the reports under back pressure, which count a batch once for each attempt. */
    public static ContentSample of(List<FlowSample> all) {
        return new ContentSample(all.stream().filter(each -> !isRefusing(each.figures())).toList());
    }

    private static boolean isRefusing(FlowFigures figures) {
        return figures.components().entrySet().stream()
                .anyMatch(each ->
                        each.getKey().signal() == FlowSignal.LOGS && each.getValue().refused() > 0);
    }

    /** Whether the collector has counted any record. */
    public static boolean hasCounters(List<FlowSample> all) {
        return all.stream()
                .anyMatch(each -> each.figures().components().containsKey(ContentCounters.SAMPLER));
    }

    /** The latest reports that together cover this time and have this many records, or all. */
    public ContentSample last(long millis, double records) {
        int first = reports.size();
        long covered = 0;
        double sampled = 0;
        while (first > 0 && (covered < millis || sampled < records)) {
            FlowSample each = reports.get(--first);
            covered += each.span().toMillis();
            sampled += each.figures().of(ContentCounters.SAMPLER).sent() * seconds(each);
        }
        return new ContentSample(reports.subList(first, reports.size()));
    }

    /** The sampled records. */
    public double records() {
        return total(each -> each.of(ContentCounters.SAMPLER).sent());
    }

    /** It must have a report. */
    public Series.Period period() {
        return new Series.Period(
                reports.getFirst().from().toEpochMilli(), reports.getLast().to().toEpochMilli());
    }

    /** The share of the sampled records that have a property, or with false that lack it. */
    public Series share(ContentCheck check, boolean has) {
        List<Series.Point> points = new ArrayList<>();
        for (FlowSample each : reports) {
            ComponentFigures counted = each.figures().of(ContentCounters.key(check));
            if (counted.accepted() > 0) {
                double matching = has ? counted.accepted() - counted.sent() : counted.sent();
                points.add(
                        new Series.Point(
                                each.from().toEpochMilli(),
                                each.to().toEpochMilli(),
                                matching * seconds(each),
                                counted.accepted() * seconds(each)));
            }
        }
        return new Series(points);
    }

    /** Without the first report, if there are others: it has what waited during the restart. */
    public ContentSample steady() {
        return new ContentSample(reports.subList(reports.size() > 1 ? 1 : 0, reports.size()));
    }

    /**
     * The reports from the first one whose volume is back at a usual rate; all if none is. After a
     * slow restart, reading what has waited takes several reports.
     */
    public ContentSample afterBacklog(double usualRate) {
        List<FlowSample> steady = steady().reports;
        List<FlowSample> rest =
                steady.stream()
                        .dropWhile(each ->
                                each.figures().of(ContentCounters.SAMPLER).accepted()
                                        > BACKLOG * usualRate)
                        .toList();
        return rest.isEmpty() || rest.size() == steady.size() ? this : new ContentSample(rest);
    }

    /** Exported records a second. */
    public double rate() {
        ContentSample steady = steady();
        return steady.exported() / steady.total(_ -> 1);
    }

    /** The share of the log records that the processors among these components discard. */
    public double discardedBy(List<ComponentRef> components) {
        double discarded = 0;
        for (ComponentRef component : components) {
            if (component.kind() == FlowComponentKind.PROCESSOR) {
                var key = new ComponentSignal(component, FlowSignal.LOGS);
                discarded +=
                        Math.max(0, total(each -> each.of(key).accepted() - each.of(key).sent()));
            }
        }
        return discarded > 0 ? discarded / (discarded + exported()) : 0;
    }

    private double exported() {
        return total(each -> each.of(ContentCounters.SAMPLER).accepted());
    }

    private double total(ToDoubleFunction<FlowFigures> rate) {
        return reports.stream()
                .mapToDouble(each -> rate.applyAsDouble(each.figures()) * seconds(each))
                .sum();
    }

    private static double seconds(FlowSample report) {
        return report.span().toMillis() / 1000.0;
    }
}
