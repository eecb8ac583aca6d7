package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a component lost before the change, and how much of its present loss that excuses. An
 * exporter that lost 10 % before may now lose 20 %; one that lost 40 % may lose 65 %. Pure.
 */
record EarlierLoss(ObservedLoss present, PeerLoss peers) {
    /** An earlier loss excuses its double, but no more than this share of all items on top. */
    private static final double MAX_EXCUSED_INCREASE = 0.25;

    /** A loss that had stopped before the change, or was one report old, counts as at most this. */
    private static final double MAX_OCCASIONAL_LOSS = 0.25;

    /** A loss in fewer reports of the baseline may have been one outage. */
    private static final int RECURRING = 4;

    /** The share of {@code items} that is excused. Of few items, more are lost by chance. */
    static double excusedShare(double earlierShare, double items) {
        double chance =
                items > 0
                        ? Comparison.COUNT_DEVIATIONS
                                * Math.sqrt(earlierShare * (1 - earlierShare) / items)
                        : 0;
        return earlierShare + Math.max(chance, Math.min(earlierShare, MAX_EXCUSED_INCREASE));
    }

    /**
     * The share of its items that the component was losing before the change. Only a loss that
     * still went on counts in full, and only until it has ended on unchanged agents that had it
     * too.
     */
    double share() {
        Observation seen = present.seen();
        double most =
                Math.max(
                        recurringLoss(seen.before(), present.keys()),
                        lossOfHost(seen, present.metric()));
        for (ComponentSignal key : present.keys()) {
            Optional<DroppingRule.Problem> earlier =
                    DroppingRule.problem(
                                    key, seen.before().samplesWithTraffic(key), Double.MIN_VALUE)
                            .filter(this::canExcuse);
            if (earlier.isPresent()) {
                DroppingRule.Problem loss = earlier.get();
                boolean goesOn = wentOn(seen, key, loss) && !peers.haveRecoveredFrom(loss);
                most = Math.max(most, Math.min(loss.share(), goesOn ? 1 : MAX_OCCASIONAL_LOSS));
            }
        }
        return most;
    }

    /**
     * One request in flight is no stall. Nor does a stall excuse a backend that now rejects every
     * item: the queue kept the items, and now they are dropped.
     */
    private boolean canExcuse(DroppingRule.Problem earlier) {
        return earlier.reason() != Dropping.Reason.QUEUE_STALLED
                || (earlier.isConfirmed() && !present.rejectsAll());
    }

    /** What all of the agent's exporters kept losing, as on a bad link; a new one does so too. */
    private static double lossOfHost(Observation seen, SeriesKey metric) {
        if (seen.before().hasTraffic(metric.keys())
                || metric.keys().stream()
                        .anyMatch(key -> key.component().kind() != FlowComponentKind.EXPORTER)) {
            return 0;
        }
        return ChangeScope.exporters(seen.before()).stream()
                .collect(Collectors.groupingBy(ComponentSignal::component, Collectors.toSet()))
                .values()
                .stream()
                .filter(seen.before()::hasTraffic)
                .mapToDouble(keys -> recurringLoss(seen.before(), keys))
                .min()
                .orElse(0);
    }

    /**
     * The highest share of a loss that recurred in the baseline, though perhaps not at its end. A
     * report in which items only waited in the queue is no loss.
     */
    private static double recurringLoss(AgentSeries before, Set<ComponentSignal> keys) {
        List<FlowSample> losing =
                before.samples().stream()
                        .filter(each ->
                                keys.stream().anyMatch(key -> each.figures().of(key).lost() > 0))
                        .toList();
        Series loss = new AgentSeries(losing).series(SeriesKey.of(SeriesKey.Field.LOSS, keys));
        return losing.size() < RECURRING
                ? 0
                : Math.min(loss.range(1).high() / 100, MAX_OCCASIONAL_LOSS);
    }

    private static boolean wentOn(
            Observation seen, ComponentSignal key, DroppingRule.Problem loss) {
        return seen.before().samples().stream()
                .filter(each -> !loss.isConfirmed() || each.to().isAfter(loss.until()))
                .map(each -> each.figures().of(key))
                .allMatch(each -> each.accepted() == 0 && each.sent() == 0);
    }
}
