package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.CountedChange;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.LossCounter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Fails an agent on which a new or changed component counts more lost data than the policy allows.
 * A {@link LossCounter} is exact, so the noise of the traffic does not matter. Pure.
 */
record CountedLossRule(RoundInput round, ControlGroup control) {
    /**
     * After a restart, senders deliver their backlog at once. That can overflow a component in one
     * of its first reports with items, and so many further reports tell whether it goes on.
     */
    private static final int START_REPORTS = 2;

    /** A loss in more of the recent reports is no burst, unless the baseline had half as many. */
    private static final int BURST_REPORTS = Comparison.WINDOW / 2;

    /** An earlier loss, or that of a peer, explains twice as much, but at most this much more. */
    private static final double MAX_EXPLAINED_INCREASE = 0.25;

    List<Symptom> of(Observation seen) {
        return seen.scope().counted().stream()
                .flatMap(change -> of(seen, change).stream())
                .toList();
    }

    private Optional<Symptom> of(Observation seen, CountedChange change) {
        Counts all = new Counts(change.counter(), seen.after().samples());
        Counts recent = all.last(round.millis(Comparison.WINDOW));
        double limit = round.rules().maxFailedPercent() / 100.0;
        List<FlowSample> losing = recent.above(limit);
        if (recent.share() <= limit || losing.isEmpty()) {
            return Optional.empty();
        }
        Counts before = new Counts(change.counter(), seen.before().samples());
        Symptom fault = describe(change, before, recent, losing.getFirst().from());
        boolean isBurstAsBefore =
                recent.share() <= before.recurringShare()
                        && losing.size() <= Math.max(BURST_REPORTS, 2 * before.above(limit).size());
        if (isBurstAsBefore || recent.share() <= explainedBy(before.share())) {
            return Optional.of(fault.graded(Grade.BEFORE, "it did so before the change"));
        }
        if (losing.size() == 1 && all.isAmongFirst(losing.getFirst())) {
            Counts later = all.since(losing.getFirst().to());
            if (later.samples().size() < START_REPORTS) {
                return Optional.of(fault.graded(Grade.SUSPECTED, ""));
            }
            if (later.total() > 0) {
                return Optional.empty();
            }
        }
        Symptom graded = ControlGroup.graded(fault, shared(seen, recent));
        return Optional.of(graded.grade() == Grade.FAIL ? blamed(seen, change, graded) : graded);
    }

    /** The rollout pauses instead where the counter cannot blame the change. */
    private Symptom blamed(Observation seen, CountedChange change, Symptom fault) {
        if (!change.unchanged().isEmpty()) {
            return fault.graded(
                    Grade.PAUSE, "the count includes the unchanged " + ids(change.unchanged()));
        }
        if (!change.isNewType()
                && new Counts(change.counter(), seen.before().samples()).total() == 0) {
            return fault.graded(Grade.PAUSE, "there is no count from before the change");
        }
        // An acceptance covers only pausing symptoms, and limits their size.
        boolean isAccepted =
                round.previous().findings().stream()
                        .anyMatch(each -> !each.isOpen() && each.subject().equals(fault.subject()));
        return isAccepted ? fault.graded(Grade.PAUSE, "") : fault;
    }

    /** Whether other agents began to lose as much, as when the traffic of the whole fleet rises. */
    private ControlGroup.Shared shared(Observation seen, Counts own) {
        LossCounter counter = own.counter();
        double share = own.share();
        Series.Period now = own.period();
        Optional<Series.Period> baseline =
                seen.baseline().map(each -> new Counts(counter, each.samples()).period());
        return control.shares(
                seen,
                new PeerQuestion.Loses(
                        metric(counter),
                        control.window(now),
                        baseline.map(control::window),
                        Math.round(100 * share)),
                peer -> {
                    Counts theirs = new Counts(counter, peer.stable().samples());
                    boolean isChronic =
                            baseline.filter(each -> explainedBy(theirs.over(each).share()) >= share)
                                    .isPresent();
                    return isChronic || theirs.over(now).total() == 0
                            ? Optional.empty()
                            : Optional.of(explainedBy(theirs.over(now).share()) >= share);
                });
    }

    private static double explainedBy(double share) {
        return share + Math.min(share, MAX_EXPLAINED_INCREASE);
    }

    private static SeriesKey metric(LossCounter counter) {
        return SeriesKey.of(SeriesKey.Field.COUNTED_LOSS, Set.of(counter.key()));
    }

    private static Symptom describe(
            CountedChange change, Counts before, Counts after, Instant since) {
        LossCounter counter = change.counter();
        return new Symptom(
                new Subject(
                        FindingCode.ITEMS_LOST,
                        Optional.of(change.changed().getFirst()),
                        Optional.empty(),
                        ""),
                Grade.FAIL,
                "%s: %s %s (%s)"
                        .formatted(
                                ids(change.changed()),
                                Figures.percent(after.share()),
                                counter.loss(),
                                counter.advice()),
                since,
                Optional.of(
                        new Symptom.Chart(
                                metric(counter), 100 * before.share(), 100 * after.share(), 1)));
    }

    private static String ids(List<ComponentRef> components) {
        return components.stream().map(ComponentRef::id).collect(Collectors.joining(", "));
    }

    /**
     * One counter in some reports of an agent.
     *
     * @param samples oldest first
     */
    private record Counts(LossCounter counter, List<FlowSample> samples) {
        double total() {
            return samples.stream().mapToDouble(this::total).sum();
        }

        private double total(FlowSample sample) {
            return LossCounter.total(sample.figures().of(counter.key())) * sample.span().toMillis();
        }

        /** Of all items, so a busy report weighs more than a quiet one. */
        double share() {
            double lost = samples.stream().mapToDouble(each -> share(each) * total(each)).sum();
            return lost == 0 ? 0 : lost / total();
        }

        private double share(FlowSample sample) {
            return LossCounter.lostShare(sample.figures().of(counter.key()));
        }

        /** The highest share that two reports reach, as in bursts. */
        double recurringShare() {
            return samples.stream()
                    .map(this::share)
                    .sorted(Comparator.reverseOrder())
                    .skip(1)
                    .findFirst()
                    .orElse(0.0);
        }

        List<FlowSample> above(double limit) {
            return samples.stream().filter(each -> share(each) > limit).toList();
        }

        boolean isAmongFirst(FlowSample sample) {
            return samples.stream()
                    .filter(each -> total(each) > 0)
                    .limit(START_REPORTS)
                    .anyMatch(sample::equals);
        }

        Counts last(long millis) {
            return samples.isEmpty() ? this : since(samples.getLast().to().minusMillis(millis));
        }

        Counts since(Instant time) {
            return over(new Series.Period(time.toEpochMilli(), Long.MAX_VALUE));
        }

        /** The reports that end in the period. */
        Counts over(Series.Period period) {
            return new Counts(
                    counter,
                    samples.stream()
                            .filter(each -> each.to().toEpochMilli() > period.from())
                            .filter(each -> each.to().toEpochMilli() <= period.to())
                            .toList());
        }

        Series.Period period() {
            return new Series.Period(
                    samples.getFirst().from().toEpochMilli(),
                    samples.getLast().to().toEpochMilli());
        }
    }
}
