package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Other agents of the fleet, which show what would have happened without the change. Remembers its
 * answers, because the agents of a wave have nearly the same periods. Confined to one round.
 *
 * <p>Unchanged agents decide. Where none is comparable, agents that have already passed with the
 * change stand in, but their problem could also be a late effect of it.
 */
final class ControlGroup {
    /** With this share of comparable agents, a problem is not the fault of one host. */
    static final double COMMON = 0.25;

    private final List<Peer> unchanged;
    private final List<Peer> changed;
    private final List<Sample> fleet;
    private final long grain;
    private final Map<List<?>, Optional<Double>> answers = new HashMap<>();
    private final Map<List<?>, ListenerSum> sums = new HashMap<>();

    /**
     * @param all its whole history
     * @param stable the part of it without a change
     * @param hasPassed it is a target that has succeeded
     */
    record Peer(
            AgentSeries all, AgentSeries stable, boolean hasPassed, List<CollectorLogEntry> logs) {
        boolean isChanged() {
            return stable.samples().size() < all.samples().size();
        }

        /** A changed agent, as the unchanged one that it was until then. */
        Peer beforeChange() {
            List<FlowSample> samples = all.samples();
            return new Peer(
                    AgentSeries.NONE,
                    new AgentSeries(samples.subList(0, samples.size() - stable.samples().size())),
                    false,
                    List.of());
        }
    }

    /**
     * @param weight how many agents of the fleet each peer stands for
     */
    record Sample(List<Peer> peers, double weight) {
        static Sample of(List<Peer> peers, int sampled, long agents) {
            return new Sample(peers, Math.max(1, (double) agents / Math.max(1, sampled)));
        }
    }

    /** Whether other agents have a problem too. */
    enum Shared {
        /**
         * Comparable agents do not have it, or there are none and the change is all that is new.
         */
        NO,
        UNCHANGED,
        /** No unchanged agent is comparable, and agents that had passed have it too. */
        PASSED
    }

    ControlGroup(List<Sample> unchanged, List<Sample> changed, Duration interval) {
        this.unchanged = unchanged.stream().flatMap(each -> each.peers().stream()).toList();
        this.changed = changed.stream().flatMap(each -> each.peers().stream()).toList();
        fleet = Stream.concat(unchanged.stream(), changed.stream()).toList();
        grain = Math.max(1, interval.toMillis() / 2);
    }

    /**
     * @param question names {@code has} among all tests
     * @param has empty for a peer that is not comparable
     */
    Shared shares(Observation seen, List<?> question, Function<Peer, Optional<Boolean>> has) {
        Optional<Double> control =
                remembered(List.of("unchanged", question), () -> share(unchanged, has));
        if (control.isPresent()) {
            return control.get() >= COMMON ? Shared.UNCHANGED : Shared.NO;
        }
        // Their reports end within the period, so they can show a problem, and not rule it out.
        if (remembered(
                        List.of("until changed", question),
                        () -> share(changed, has.compose(Peer::beforeChange)))
                .filter(share -> share >= COMMON)
                .isPresent()) {
            return Shared.UNCHANGED;
        }
        // A succeeded target is among the passed agents, and may be the only one.
        return remembered(List.of("passed", question), () -> share(passed(), has))
                        .map(share -> share >= 0.5)
                        .orElse(!seen.isFirstJudgement())
                ? Shared.PASSED
                : Shared.NO;
    }

    private static Optional<Double> share(List<Peer> peers, Function<Peer, Optional<Boolean>> has) {
        List<Boolean> all = peers.stream().map(has).flatMap(Optional::stream).toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of((double) all.stream().filter(each -> each).count() / all.size());
    }

    private List<Peer> passed() {
        return changed.stream().filter(Peer::hasPassed).toList();
    }

    /** The median factor by which a series changed between two periods; empty without a control. */
    Optional<Double> factor(Observation seen, SeriesKey metric, Comparison.Deviation own) {
        List<?> question =
                List.of("factor", metric, key(own.before()), key(own.after()), own.isFall());
        return remembered(List.of("unchanged", question), () -> factor(unchanged, metric, own))
                .or(() ->
                        seen.isFirstJudgement()
                                ? remembered(
                                        List.of("passed", question),
                                        () -> factor(passed(), metric, own))
                                : Optional.empty());
    }

    private static Optional<Double> factor(
            List<Peer> peers, SeriesKey metric, Comparison.Deviation own) {
        List<Double> factors = new ArrayList<>();
        for (Peer peer : peers) {
            Series series = peer.stable().series(metric);
            double before = series.over(own.before()).mean();
            Series after = series.within(own.after());
            if (before > 0 && !after.isEmpty()) {
                factors.add(after.mean() / before);
            }
        }
        Collections.sort(factors);
        // Of two middle values, the one that is closer to the changed agent.
        int middle = own.isFall() ? (factors.size() - 1) / 2 : factors.size() / 2;
        return factors.isEmpty() ? Optional.empty() : Optional.of(factors.get(middle));
    }

    /**
     * The mean of the unchanged agents that have the series; empty if none reported in the period.
     */
    Optional<Double> mean(SeriesKey metric, Series.Period period) {
        return remembered(
                List.of("mean", metric, key(period)),
                () ->
                        unchanged.stream()
                                .filter(peer ->
                                        metric.keys().isEmpty()
                                                || peer.stable().hasTraffic(metric.keys()))
                                .map(peer -> peer.stable().series(metric).over(period))
                                .filter(each -> !each.isEmpty())
                                .mapToDouble(Series::mean)
                                .average()
                                .stream()
                                .boxed()
                                .findFirst());
    }

    /** Whether the other agents have gained the items that one has lost, or the reverse. */
    ListenerSum.Movement movement(Observation seen, SeriesKey metric, Comparison.Deviation own) {
        return sums.computeIfAbsent(
                        List.of(metric, key(own.before()), key(own.after()), own.isFall()),
                        _ -> ListenerSum.of(fleet, metric, own))
                .movement(seen, metric, own);
    }

    /** Equal for periods that differ by less than half an interval. */
    List<Long> key(Series.Period period) {
        return List.of(period.from() / grain, period.to() / grain);
    }

    private Optional<Double> remembered(List<?> question, Supplier<Optional<Double>> answer) {
        return answers.computeIfAbsent(question, _ -> answer.get());
    }

    /** The grade of a certain fault, after asking who else has it. */
    static Symptom graded(Symptom fault, Shared shared) {
        return switch (shared) {
            case NO -> fault;
            case UNCHANGED ->
                    fault.graded(Symptom.Grade.ELSEWHERE, "unchanged agents have the same problem");
            case PASSED ->
                    fault.graded(
                            Symptom.Grade.PAUSE,
                            "no unchanged agent is left to tell an outage from the change");
        };
    }
}
