package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.LossCounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The samples of one agent, indexed by component. Remembers its series, because every changed agent
 * is compared with the same peers. Confined to one round.
 */
public final class AgentSeries {
    public static final AgentSeries NONE = new AgentSeries(List.of());

    /** An exporter sends this many requests at once by default; they count as queued. */
    public static final int REQUESTS_IN_FLIGHT = 10;

    /**
     * The same as a share of a queue, which may count items or bytes; by default it holds 1,000.
     */
    private static final double SHARE_IN_FLIGHT = 0.01;

    private final List<FlowSample> samples;
    private final Map<ComponentSignal, @Nullable ComponentFigures[]> columns = new HashMap<>();
    private final Map<SeriesKey, Series> remembered = new HashMap<>();

    /**
     * @param samples oldest first
     */
    public AgentSeries(List<FlowSample> samples) {
        this.samples = samples;
        for (int index = 0; index < samples.size(); index++) {
            for (var entry : samples.get(index).figures().components().entrySet()) {
                columns.computeIfAbsent(entry.getKey(), _ -> new ComponentFigures[samples.size()])[
                                index] =
                        entry.getValue();
            }
        }
    }

    public static AgentSeries ofLastProcess(@Nullable AgentFlow flow) {
        return flow == null ? NONE : new AgentSeries(FlowHistory.lastProcess(flow.samples()));
    }

    public List<FlowSample> samples() {
        return samples;
    }

    public List<FlowSample> samplesWithTraffic(ComponentSignal key) {
        return samples.stream().filter(each -> isActive(each.figures().of(key))).toList();
    }

    public boolean isEmpty() {
        return samples.isEmpty();
    }

    /** Its receivers and exporters, in their order. */
    public List<ComponentSignal> endpoints() {
        return columns.keySet().stream()
                .filter(key ->
                        key.component().kind() == FlowComponentKind.RECEIVER
                                || key.component().kind() == FlowComponentKind.EXPORTER)
                .sorted()
                .toList();
    }

    /** Whether items ever reached one of the components. */
    public boolean hasTraffic(Collection<ComponentSignal> keys) {
        return any(keys, AgentSeries::isActive);
    }

    private static boolean isActive(ComponentFigures figures) {
        return items(figures) > 0 || figures.queueSize() > 0;
    }

    public boolean hasDelivered(Collection<ComponentSignal> keys) {
        return any(keys, each -> each.accepted() > 0 || each.sent() > 0);
    }

    private boolean any(Collection<ComponentSignal> keys, Predicate<ComponentFigures> test) {
        for (ComponentSignal key : keys) {
            for (int index = samples.size() - 1; index >= 0 && columns.containsKey(key); index--) {
                if (test.test(figures(columns.get(key), index))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The mean rates of one component over the latest samples, with its latest queue. */
    public FlowSummary.Figures recent(ComponentSignal key, long millis) {
        @Nullable ComponentFigures[] column = columns.get(key);
        double items = 0;
        double lost = 0;
        long covered = 0;
        for (int index = samples.size() - 1; index >= 0 && covered < millis; index--) {
            ComponentFigures each = figures(column, index);
            long span = samples.get(index).span().toMillis();
            items += (each.accepted() + each.sent()) * span;
            lost += each.lost() * span;
            covered += span;
        }
        return column == null || covered == 0
                ? FlowSummary.Figures.NONE
                : new FlowSummary.Figures(
                        1,
                        items / covered,
                        lost / covered,
                        (long) figures(column, samples.size() - 1).queueSize());
    }

    /**
     * Output per input leaves out the samples in which the queue filled or drained: those say when
     * items were sent, and not how many the processors let through. A sample without input extends
     * the one before, whose items it may still export.
     */
    public Series series(SeriesKey metric) {
        // All rounds share NONE.
        return isEmpty() ? new Series(List.of()) : remembered.computeIfAbsent(metric, this::select);
    }

    private Series select(SeriesKey metric) {
        ComponentFigures[] own = sum(metric.keys());
        ComponentFigures[] input = sum(metric.per());
        List<Series.Point> points = new ArrayList<>(samples.size());
        for (int index = 0; index < samples.size(); index++) {
            FlowSample sample = samples.get(index);
            long from = sample.from().toEpochMilli();
            long to = sample.to().toEpochMilli();
            double seconds = (to - from) / 1000.0;
            if (metric.field() == SeriesKey.Field.BYTES && !measuresBytes(sample, metric.keys())) {
                continue;
            }
            double amount = value(metric, sample, own[index]) * seconds;
            if (metric.field().unit == Measurement.Unit.PERCENT) {
                boolean isIdle = amount == 0 && items(own[index]) == 0;
                points.add(new Series.Point(from, to, amount, isIdle ? 0 : seconds));
            } else if (metric.per().isEmpty()) {
                points.add(new Series.Point(from, to, amount, seconds));
            } else if (isSteady(own, index)) {
                Series.Point point =
                        new Series.Point(from, to, amount, input[index].accepted() * seconds);
                if (point.base() > 0) {
                    points.add(point);
                } else if (!points.isEmpty() && points.getLast().to() == from) {
                    points.add(points.removeLast().plus(point));
                }
            }
        }
        return new Series(points);
    }

    /**
     * The sample in which a stall begins has sent some items, and a large queue takes minutes to
     * exceed its share in flight. So only the next sample tells that its items were held back.
     */
    private static boolean isSteady(ComponentFigures[] exporter, int index) {
        ComponentFigures earlier = index == 0 ? ComponentFigures.ZERO : exporter[index - 1];
        ComponentFigures later = exporter[index];
        double growth = backlog(later) - backlog(earlier);
        boolean beginsStall =
                growth > 0
                        && index + 1 < exporter.length
                        && DroppingRule.isStuck(exporter[index + 1]);
        return Math.abs(growth) <= inFlight(later)
                && !beginsStall
                && !DroppingRule.isStuck(earlier)
                && !DroppingRule.isStuck(later);
    }

    /**
     * Whether an exporter has a backlog at the end of one sample, and none at the end of the next.
     */
    public static boolean drainsBacklog(FlowSample earlier, FlowSample later) {
        return earlier.figures().components().entrySet().stream()
                .anyMatch(each ->
                        hasBacklog(each.getValue())
                                && !hasBacklog(later.figures().of(each.getKey())));
    }

    private static boolean hasBacklog(ComponentFigures figures) {
        return backlog(figures) > inFlight(figures);
    }

    /** The size of a queue, unless it only holds a batch that is still filling. */
    public static double backlog(ComponentFigures figures) {
        return figures.isBatching() ? 0 : figures.queueSize();
    }

    /** How much of an exporter's queue its requests in flight may take. */
    public double inFlight(Set<ComponentSignal> exporter) {
        return inFlight(isEmpty() ? ComponentFigures.ZERO : sum(exporter)[samples.size() - 1]);
    }

    private static double inFlight(ComponentFigures figures) {
        return Math.max(REQUESTS_IN_FLIGHT, figures.queueCapacity() * SHARE_IN_FLIGHT);
    }

    /** Whether each of these components has bytes in the sample, or else no items. */
    public static boolean measuresBytes(FlowSample sample, Set<ComponentSignal> keys) {
        FlowFigures figures = sample.figures();
        return keys.stream()
                .allMatch(key ->
                        !isActive(figures.of(key))
                                || figures.bytesOf(ByteKey.of(key)).isMeasured()
                                || figures.bytesOf(ByteKey.of(key.component())).isMeasured());
    }

    private static double bytes(FlowSample sample, Set<ComponentSignal> keys) {
        return keys.stream()
                .flatMap(key -> Stream.of(ByteKey.of(key), ByteKey.of(key.component())))
                .distinct()
                .mapToDouble(key -> sample.figures().bytesOf(key).bytes())
                .sum();
    }

    /** Whether its latest report has the bytes of an exporter. */
    public boolean hasBytes() {
        return !isEmpty() && samples.getLast().figures().sentBytes().isPresent();
    }

    private static double value(SeriesKey metric, FlowSample sample, ComponentFigures figures) {
        return switch (metric.field()) {
            case ITEMS -> items(figures);
            case BYTES -> bytes(sample, metric.keys());
            case LOSS -> 100 * DroppingRule.heldShare(figures);
            case COUNTED_LOSS -> 100 * LossCounter.lostShare(figures);
            case PASSED -> figures.accepted() > 0 ? 100 * figures.sent() / figures.accepted() : 0;
            case MATCHED ->
                    figures.accepted() > figures.sent()
                            ? 100 - 100 * figures.sent() / figures.accepted()
                            : 0;
            case QUEUE -> backlog(figures);
            case MEMORY -> sample.figures().memoryBytes();
            case CPU -> sample.figures().cpu();
        };
    }

    private static double items(ComponentFigures figures) {
        return Math.max(figures.accepted(), figures.sent()) + figures.lost();
    }

    private ComponentFigures[] sum(Set<ComponentSignal> keys) {
        ComponentFigures[] sums = new ComponentFigures[samples.size()];
        Arrays.fill(sums, ComponentFigures.ZERO);
        for (ComponentSignal key : keys) {
            @Nullable ComponentFigures[] column = columns.get(key);
            for (int index = 0; column != null && index < sums.length; index++) {
                ComponentFigures each = column[index];
                if (each != null) {
                    sums[index] =
                            sums[index].equals(ComponentFigures.ZERO)
                                    ? each
                                    : sums[index].plus(each);
                }
            }
        }
        return sums;
    }

    private static ComponentFigures figures(
            @Nullable ComponentFigures @Nullable [] column, int index) {
        return column == null
                ? ComponentFigures.ZERO
                : Objects.requireNonNullElse(column[index], ComponentFigures.ZERO);
    }
}
