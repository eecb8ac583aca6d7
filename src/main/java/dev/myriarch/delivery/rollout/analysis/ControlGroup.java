package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Bursts;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Other agents of the fleet, which show what would have happened without the change. Remembers its
 * answers, because the agents of a wave have nearly the same periods. It loads its members for the
 * first question, which most rounds do not have. Confined to one round.
 *
 * <p>Unchanged agents decide. Where none is comparable, agents that have already passed with the
 * change stand in, but their problem could also be a late effect of it.
 */
final class ControlGroup {
    /** With this share of comparable agents, a problem is not the fault of one host. */
    static final double COMMON = 0.25;

    static final String NO_CONTROL = "the fleet has no unchanged agent to compare with";

    /** Half intervals between two changes after which their effects can be told apart. */
    private static final int APART = 4;

    private final Supplier<Members> loader;
    private final long grain;
    private final Map<Asked, Optional<Double>> answers = new HashMap<>();
    private final Map<PeerQuestion.Factor, ListenerSum> sums = new HashMap<>();
    private @Nullable Members members;
    private @Nullable List<Peer> untilChanged;

    /**
     * @param others such as restarting and failed targets, which count only for the fleet's sum
     * @param restarting targets that are applying the change, with only their reports before it
     */
    record Members(
            List<Sample> unchanged,
            List<Sample> changed,
            List<Sample> others,
            List<Peer> restarting) {
        Members(List<Sample> unchanged, List<Sample> changed, List<Sample> others) {
            this(unchanged, changed, others, List.of());
        }
    }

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

        /**
         * Whether its latest process started after this time, as it does with an earlier change.
         */
        boolean hasRestartedSince(long millis) {
            return !stable.isEmpty()
                    && stable.samples().getLast().processStart().toEpochMilli() > millis;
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
        /**
         * No unchanged agent is comparable, and agents that had worked with the change have it too.
         */
        PASSED
    }

    private enum Peers {
        UNCHANGED,
        /** Changed agents, with their reports from before the change. */
        UNTIL_CHANGED,
        CHANGED,
        PASSED,
        ALL
    }

    private record Asked(Peers peers, PeerQuestion question) {}

    ControlGroup(Supplier<Members> loader, Duration interval) {
        this.loader = loader;
        grain = Math.max(1, interval.toMillis() / 2);
    }

    private Members members() {
        if (members == null) {
            members = loader.get();
        }
        return members;
    }

    private List<Peer> unchanged() {
        return members().unchanged().stream().flatMap(each -> each.peers().stream()).toList();
    }

    private List<Peer> changed() {
        return members().changed().stream().flatMap(each -> each.peers().stream()).toList();
    }

    private List<Peer> untilChanged() {
        if (untilChanged == null) {
            untilChanged = changed().stream().map(Peer::beforeChange).toList();
        }
        return untilChanged;
    }

    private List<Sample> fleet() {
        return Stream.of(members().unchanged(), members().changed(), members().others())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * @param question names {@code has} among all tests
     * @param has empty for a peer that is not comparable
     */
    Shared shares(Observation seen, PeerQuestion question, Function<Peer, Optional<Boolean>> has) {
        return shares(!seen.isFirstJudgement(), question, has);
    }

    /**
     * @param hasWorked the agent has worked with the change before it had the problem
     */
    Shared shares(boolean hasWorked, PeerQuestion question, Function<Peer, Optional<Boolean>> has) {
        Optional<Double> control =
                remembered(Peers.UNCHANGED, question, () -> share(unchanged(), has));
        if (control.isPresent()) {
            return control.get() >= COMMON ? Shared.UNCHANGED : Shared.NO;
        }
        // Their reports end within the period, so they can show a problem, and not rule it out.
        if (remembered(Peers.UNTIL_CHANGED, question, () -> share(untilChanged(), has))
                .filter(share -> share >= COMMON)
                .isPresent()) {
            return Shared.UNCHANGED;
        }
        // A succeeded target is among the passed agents, and may be the only one.
        return remembered(Peers.PASSED, question, () -> share(passed(), has))
                        .map(share -> share >= 0.5)
                        .orElse(hasWorked)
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
        return changed().stream().filter(Peer::hasPassed).toList();
    }

    /** The median factor by which a series changed between two periods; empty without a control. */
    Optional<Double> factor(Observation seen, SeriesKey metric, Comparison.Deviation own) {
        PeerQuestion question = factorQuestion(metric, own);
        return remembered(
                        Peers.UNCHANGED,
                        question,
                        () -> factor(stable(unchanged()), metric, own.before(), own))
                .or(() ->
                        own.isSinceChange()
                                ? remembered(
                                        Peers.UNTIL_CHANGED,
                                        question,
                                        () -> factorUntilChanged(metric, own))
                                : Optional.empty())
                .or(() ->
                        seen.isFirstJudgement() || own.isSinceChange()
                                ? remembered(
                                        Peers.PASSED,
                                        question,
                                        () -> factor(stable(passed()), metric, own.before(), own))
                                : Optional.empty());
    }

    /**
     * The control group's median factor without bursts, from the agents that ran one configuration
     * in both periods.
     */
    Optional<Double> factorWithoutBursts(SeriesKey metric, Comparison.Deviation own) {
        return remembered(
                Peers.ALL,
                new PeerQuestion.FactorWithoutBursts(factorQuestion(metric, own)),
                () ->
                        median(
                                Stream.of(unchanged(), untilChanged(), passed())
                                        .flatMap(List::stream)
                                        .flatMap(peer ->
                                                ratioWithoutBursts(
                                                        peer.stable().series(metric), own)
                                                        .stream())
                                        .toList(),
                                own));
    }

    private Optional<Double> ratioWithoutBursts(Series series, Comparison.Deviation own) {
        Series before = series.over(own.before());
        Series after = series.within(own.after());
        return before.covers(APART * grain)
                ? ratio(Bursts.removeFrom(before), Bursts.removeFrom(after, before))
                : Optional.empty();
    }

    /** What the agents that got the change later did between the agent's change and theirs. */
    private Optional<Double> factorUntilChanged(SeriesKey metric, Comparison.Deviation own) {
        Series.Period since = new Series.Period(own.before().to(), own.after().to());
        return median(
                Stream.concat(untilChanged().stream(), members().restarting().stream())
                        .filter(peer -> !peer.hasRestartedSince(since.from()))
                        .map(peer -> peer.stable().series(metric))
                        .filter(each -> each.over(since).covers(APART * grain))
                        .flatMap(
                                each -> ratio(each.over(own.before()), each.within(since)).stream())
                        .toList(),
                own);
    }

    /**
     * The same for agents that got the change at least two intervals later, or else earlier. Those
     * may have the fault already, so only the time of the agent's step counts.
     *
     * @param normal when the agent last had its expected level
     */
    Optional<Double> staggeredFactor(
            Observation seen, SeriesKey metric, Series.Period normal, Comparison.Deviation own) {
        long changedAt = changedAt(seen.history());
        return remembered(
                Peers.CHANGED,
                new PeerQuestion.ChangedApart(
                        changedAt,
                        new PeerQuestion.FactorSince(factorQuestion(metric, own), window(normal))),
                () -> {
                    Map<Boolean, List<AgentSeries>> isLater =
                            changedApart(changedAt).stream()
                                    .collect(
                                            Collectors.partitioningBy(
                                                    peer ->
                                                            changedAt(peer.stable().samples())
                                                                    > changedAt,
                                                    Collectors.mapping(
                                                            Peer::all, Collectors.toList())));
                    return factor(isLater.getOrDefault(true, List.of()), metric, own.before(), own)
                            .or(() ->
                                    factor(
                                            isLater.getOrDefault(false, List.of()),
                                            metric,
                                            normal,
                                            own));
                });
    }

    /**
     * Whether at least half of the comparable agents that were changed at another time have a
     * problem too.
     */
    boolean isSharedApart(
            Observation seen, PeerQuestion question, Function<Peer, Optional<Boolean>> has) {
        long changedAt = changedAt(seen.history());
        return remembered(
                        Peers.CHANGED,
                        new PeerQuestion.ChangedApart(changedAt, question),
                        () -> share(changedApart(changedAt), has))
                .filter(share -> share >= 0.5)
                .isPresent();
    }

    private long changedAt(List<FlowSample> withChange) {
        return withChange.getFirst().processStart().toEpochMilli() / grain;
    }

    private List<Peer> changedApart(long changedAt) {
        return changed().stream()
                .filter(peer -> !peer.stable().isEmpty())
                .filter(peer -> Math.abs(changedAt(peer.stable().samples()) - changedAt) >= APART)
                .toList();
    }

    private static List<AgentSeries> stable(List<Peer> peers) {
        return peers.stream().map(Peer::stable).toList();
    }

    private static Optional<Double> factor(
            List<AgentSeries> peers,
            SeriesKey metric,
            Series.Period from,
            Comparison.Deviation own) {
        return median(
                peers.stream()
                        .map(peer -> peer.series(metric))
                        .flatMap(each -> ratio(each.over(from), each.within(own.after())).stream())
                        .toList(),
                own);
    }

    private static Optional<Double> ratio(Series before, Series after) {
        double level = before.mean();
        return level > 0 && !after.isEmpty() ? Optional.of(after.mean() / level) : Optional.empty();
    }

    private static Optional<Double> median(List<Double> all, Comparison.Deviation own) {
        List<Double> factors = all.stream().sorted().toList();
        // Of two middle values, the one that is closer to the changed agent.
        int middle = own.isFall() ? (factors.size() - 1) / 2 : factors.size() / 2;
        return factors.isEmpty() ? Optional.empty() : Optional.of(factors.get(middle));
    }

    /**
     * The mean of the unchanged agents that have the series; empty if none reported in the period.
     */
    Optional<Double> mean(SeriesKey metric, Series.Period period) {
        return remembered(
                Peers.UNCHANGED,
                new PeerQuestion.Mean(metric, window(period)),
                () ->
                        unchanged().stream()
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
                        factorQuestion(metric, own), _ -> ListenerSum.of(fleet(), metric, own))
                .movement(seen, metric, own, factor(seen, metric, own).orElse(1.0));
    }

    /** Equal for periods that differ by less than half an interval. */
    PeerQuestion.Window window(Series.Period period) {
        return new PeerQuestion.Window(period.from() / grain, period.to() / grain);
    }

    private PeerQuestion.Factor factorQuestion(SeriesKey metric, Comparison.Deviation own) {
        return new PeerQuestion.Factor(
                metric, window(own.before()), window(own.after()), own.isFall());
    }

    private Optional<Double> remembered(
            Peers peers, PeerQuestion question, Supplier<Optional<Double>> answer) {
        return answers.computeIfAbsent(new Asked(peers, question), _ -> answer.get());
    }

    /** The grade of a certain fault, after asking who else has it. */
    static Symptom graded(Symptom fault, Shared shared) {
        return switch (shared) {
            case NO -> fault;
            case UNCHANGED ->
                    fault.graded(Symptom.Grade.ELSEWHERE, "unchanged agents have the same problem");
            case PASSED -> fault.graded(Symptom.Grade.PAUSE, NO_CONTROL);
        };
    }
}
