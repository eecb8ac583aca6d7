package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * How the input of an agent moved between two periods for reasons other than the change: what the
 * receivers did that keep their settings, or whose senders can move to other hosts. The other
 * receivers count as steady. Immutable.
 */
final class InputTraffic {
    /** A source with less of the input explains no change of the output. */
    static final double MIN_SHARE = 0.01;

    private final List<Source> sources;

    /**
     * @param after of a receiver that counts as steady, its earlier rate
     */
    private record Source(SeriesKey metric, boolean isKept, double before, double after) {}

    InputTraffic(Observation seen, AgentSeries before, AgentSeries after) {
        Set<ComponentSignal> all = seen.scope().receivers();
        SeriesKey.Field unit = unit(seen, all);
        List<SeriesKey> kept = keptSources(seen, all);
        sources =
                receivers(seen, all).stream()
                        .map(each -> SeriesKey.of(unit, each.keys()))
                        .distinct()
                        .map(metric -> {
                            boolean isKept = kept.contains(metric);
                            return new Source(
                                    metric,
                                    isKept,
                                    before.series(metric).mean(),
                                    (isKept ? after : before).series(metric).mean());
                        })
                        .filter(each -> each.before + each.after > 0)
                        .toList();
    }

    /**
     * The series of those of these receivers whose traffic is not up to the change, all in one
     * unit.
     */
    static List<SeriesKey> keptSources(Observation seen, Set<ComponentSignal> keys) {
        SeriesKey.Field unit = unit(seen, keys);
        return receivers(seen, keys).stream()
                .filter(each -> each.fate() == ChangeScope.Fate.KEPT || isChangedListener(each))
                .map(each -> SeriesKey.of(unit, each.keys()))
                .toList();
    }

    /** Its senders reconnect to any host after the restart, whatever its settings are. */
    private static boolean isChangedListener(Endpoint receiver) {
        return receiver.fate() == ChangeScope.Fate.CHANGED
                && receiver.isShared()
                && !receiver.closesAddress();
    }

    private static List<Endpoint> receivers(Observation seen, Set<ComponentSignal> keys) {
        return seen.scope().endpoints().stream()
                .filter(each -> !each.isExporter() && keys.contains(each.name()))
                .toList();
    }

    /**
     * Bytes if all receivers report them, and otherwise items. The size of a changed listener's
     * items may be the effect of the change, so only their number counts as traffic.
     */
    private static SeriesKey.Field unit(Observation seen, Set<ComponentSignal> all) {
        if (receivers(seen, all).stream().anyMatch(InputTraffic::isChangedListener)) {
            return SeriesKey.Field.ITEMS;
        }
        boolean hasBytes =
                Stream.of(seen.before(), seen.after())
                        .map(each -> each.samples().getLast())
                        .allMatch(each ->
                                each.figures().bytes().keySet().stream()
                                                .anyMatch(key ->
                                                        key.component().kind()
                                                                == FlowComponentKind.RECEIVER)
                                        && AgentSeries.measuresBytes(each, all));
        return hasBytes ? SeriesKey.Field.BYTES : SeriesKey.Field.ITEMS;
    }

    /** The input after the change, divided by that before; 1 if none is counted. */
    double factor() {
        double before = sum(Source::before);
        return before > 0 ? sum(Source::after) / before : 1;
    }

    /**
     * By how much {@link #factor} is off if the source that moved most differently has as much of
     * the exported bytes as it can. Without its bytes, that is all of them.
     *
     * @param exported bytes per second before the change
     * @return infinite if a source of unknown size has begun to send
     */
    double mixError(double exported) {
        double before = sum(Source::before);
        double all = before + sum(Source::after);
        double worst = 0;
        for (Source each : sources) {
            boolean hasBytes = each.metric.field() == SeriesKey.Field.BYTES;
            if (hasBytes ? each.before == 0 : each.before + each.after < MIN_SHARE * all) {
                continue;
            }
            if (each.before == 0) {
                return Double.POSITIVE_INFINITY;
            }
            double most = hasBytes ? Math.min(1, each.before / exported) : 1;
            double error =
                    Math.max(0, most - each.before / before)
                            * (each.after / each.before - factor());
            worst = Math.abs(error) > Math.abs(worst) ? error : worst;
        }
        return worst;
    }

    private double sum(ToDoubleFunction<Source> rate) {
        return sources.stream().mapToDouble(rate).sum();
    }

    /** The input in one sample, in any unit. */
    double level(FlowSample sample) {
        AgentSeries one = new AgentSeries(List.of(sample));
        return sources.isEmpty()
                ? 1
                : sources.stream()
                        .mapToDouble(
                                each -> each.isKept ? one.series(each.metric).mean() : each.before)
                        .sum();
    }
}
