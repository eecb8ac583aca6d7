package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies all rules to one changed agent, and decides whether its evidence is enough. Pure. */
record Judge(RoundInput round, ControlGroup control, OutageExcuses outages) {
    /**
     * Intervals after which every kind of fault that starts with the change is at least suspected.
     */
    static final int EVIDENCE = 3;

    /** Missing evidence is awaited until this many intervals after the bake time. */
    private static final int PATIENCE = 2;

    /** A suspicion is awaited this many intervals longer. */
    static final int SUSPICION = 4;

    private static final String NO_BASELINE =
            "there are no reports from before the change to compare with";

    /**
     * @param proven the parts that an agent has shown to work; with all of them, one report is
     *     enough
     */
    Judgement judge(Observation seen, Predicate<Part> proven) {
        return judge(seen, proven, false, _ -> false);
    }

    /**
     * The agent's own baseline has a fault of an earlier change, so a level that returns to what it
     * was before that change is no symptom.
     */
    Judgement judgeFix(Observation seen, Predicate<Part> proven, Observation original) {
        List<Symptom> remaining =
                ofReports(original, EffectRule.of(round, control, original, proven).symptoms());
        return judge(
                seen,
                proven,
                true,
                each -> each.isChangeOfLevel() && hasReturned(each, original, remaining));
    }

    private static boolean hasReturned(
            Symptom symptom, Observation original, List<Symptom> remaining) {
        Set<ComponentSignal> keys = new HashSet<>();
        symptom.chart()
                .orElseThrow()
                .metric()
                .keys()
                .forEach(key -> keys.addAll(original.scope().keys(key)));
        return (keys.isEmpty() || original.before().hasTraffic(keys))
                && remaining.stream()
                        .noneMatch(each ->
                                each.isAbout(keys) || each.subject().equals(symptom.subject()));
    }

    private Judgement judge(
            Observation seen, Predicate<Part> proven, boolean isFix, Predicate<Symptom> isIgnored) {
        boolean isProven = seen.scope().parts().stream().allMatch(proven);
        EffectRule effects = EffectRule.of(round, control, seen, proven);
        ProcessRules process = new ProcessRules(round, control);
        Optional<Symptom> silence = process.silence(seen);
        List<Symptom> symptoms = new ArrayList<>();
        process.crashes(seen).ifPresent(symptoms::add);
        silence.ifPresentOrElse(
                symptoms::add, () -> symptoms.addAll(ofReports(seen, effects.symptoms())));
        symptoms.replaceAll(each -> outages.apply(seen, each, control));
        symptoms.removeIf(isIgnored);
        symptoms.addAll(GraphRule.of(round, seen));
        symptoms.sort(
                Comparator.comparing(Symptom::grade).thenComparing(each -> each.subject().code()));

        Set<String> shown = new HashSet<>();
        Set<String> missed = new HashSet<>();
        Map<String, Judgement.Doubt> doubts = new LinkedHashMap<>();
        boolean awaitsTraffic = false;
        for (Part part : seen.scope().parts()) {
            Optional<Judgement.Doubt> doubt = doubt(seen, part, symptoms, effects);
            doubt.ifPresent(each -> doubts.put(part.name(), each));
            if (doubt.isEmpty() && seen.scope().isShown(part, seen.after())) {
                shown.add(part.name());
            } else if (seen.scope().canShow(part, seen.before()) || hasNewInput(seen, part)) {
                missed.add(part.name());
            } else {
                awaitsTraffic |=
                        seen.baseline().isPresent() && seen.scope().isAdded(part.receivers());
            }
        }
        Instant deadline = deadline(seen, EVIDENCE - 1);
        boolean isLate =
                !round.now().isBefore(deadline(seen, EVIDENCE).plus(round.intervals(SUSPICION)));
        boolean isYoung = !isLate && silence.isEmpty() && !seen.covers(round.millis(EVIDENCE));
        boolean lacksEvidence =
                awaitsTraffic
                        || !missed.isEmpty()
                        || symptoms.stream().anyMatch(each -> isUnclear(seen, each));
        boolean waits =
                (!isLate && (has(symptoms, Grade.SUSPECTED) || effects.awaitsReports()))
                        || (!isProven
                                && (isYoung || (lacksEvidence && round.now().isBefore(deadline))));
        CheckResult result;
        if (has(symptoms, Grade.FAIL)) {
            result = CheckResult.FAILED;
        } else if (waits && seen.isFirstJudgement()) {
            result = CheckResult.PENDING;
        } else {
            result = shown.isEmpty() ? CheckResult.INCONCLUSIVE : CheckResult.PASSED;
        }
        return new Judgement(
                result,
                symptoms,
                shown,
                missed,
                doubts,
                isYoung,
                summary(
                        seen,
                        result,
                        symptoms,
                        doubts.values().stream().map(Judgement.Doubt::group).toList()),
                effects.result(
                        isFix
                                || symptoms.stream()
                                        .anyMatch(each ->
                                                isLoss(each) && each.grade() == Grade.ELSEWHERE)));
    }

    /** A rare source may have had no items in the baseline, and has some now. */
    private static boolean hasNewInput(Observation seen, Part part) {
        return seen.after().hasTraffic(part.receivers())
                && !seen.before().hasTraffic(part.receivers());
    }

    private List<Symptom> ofReports(Observation seen, EffectSymptoms effects) {
        List<Symptom> losses = new LossRules(round, control).of(seen);
        List<Symptom> errors = new ArrayList<>(losses);
        errors.addAll(new CountedLossRule(round, control).of(seen));
        errors.addAll(new LogRules(round, control).of(seen, losses));
        List<Symptom> levels =
                new LevelRules(round, control)
                        .of(
                                seen,
                                errors.stream()
                                        .filter(each ->
                                                each.subject().code() != FindingCode.NEW_WARNING)
                                        .toList());
        List<Symptom> ofItems =
                effects.addTo(
                        Stream.of(errors, new FilterRule(round).of(seen, levels), levels)
                                .flatMap(List::stream)
                                .filter(each -> !effects.explains(each))
                                .toList());
        return Stream.of(
                        ofItems.stream(),
                        new ByteRule(round, control)
                                .of(seen, ofItems).stream().filter(each -> !effects.explains(each)),
                        new ContentRule(round, control).of(seen).stream())
                .flatMap(each -> each)
                .toList();
    }

    private Optional<Judgement.Doubt> doubt(
            Observation seen, Part part, List<Symptom> symptoms, EffectRule effects) {
        Optional<FlowSummary.Group> ofReports = doubt(seen, part, symptoms);
        boolean lacksBaseline = ofReports.isEmpty() && seen.baseline().isEmpty();
        Optional<FlowSummary.Group> found =
                lacksBaseline
                        ? Optional.of(group(seen, FlowFinding.NO_REPORTS, NO_BASELINE))
                        : ofReports.or(() ->
                                effects.doubt(part)
                                        .map(text -> group(seen, FlowFinding.NO_TRAFFIC, text)));
        return found.map(each ->
                effects.lastingDoubt(part)
                        .map(text -> new Judgement.Doubt(group(seen, each.finding(), text), true))
                        .orElse(new Judgement.Doubt(each, lacksBaseline)));
    }

    /** Why the reports prove nothing about a part, even if items went through it. */
    private Optional<FlowSummary.Group> doubt(Observation seen, Part part, List<Symptom> symptoms) {
        Set<ComponentSignal> keys =
                new HashSet<>(
                        part.equals(Part.ANY)
                                ? ChangeScope.exporters(seen.after())
                                : part.exporters());
        keys.addAll(part.exporters().isEmpty() ? part.receivers() : Set.of());
        for (Symptom each : symptoms) {
            boolean isDown =
                    each.subject().code() == FindingCode.CRASH_LOOP
                            && each.isExcused()
                            && !seen.isCurrent(round);
            if (each.isSilence() || isDown || (isLoss(each) && each.isAbout(keys))) {
                return Optional.of(group(seen, released(each), each.text()));
            }
        }
        for (Symptom each : symptoms) {
            if ((each.isUndecided() || mayBeMultiplied(seen, each))
                    && each.chart().filter(chart -> isInDoubt(seen, chart)).isPresent()
                    && (each.isAbout(keys) || each.isAbout(part.receivers()))) {
                return Optional.of(group(seen, FlowFinding.NO_TRAFFIC, each.text()));
            }
        }
        Optional<Symptom> atFilter = FilterRule.doubt(seen.scope(), part, symptoms);
        if (atFilter.isPresent()) {
            return Optional.of(group(seen, FlowFinding.NO_TRAFFIC, atFilter.get().text()));
        }
        if (round.hasDiscarded()) {
            return Optional.of(
                    group(
                            seen,
                            FlowFinding.NO_REPORTS,
                            "the server was overloaded and discarded reports"));
        }
        return Optional.empty();
    }

    /**
     * A rise at what the change alters, which has the size of a burst and has not ended like one.
     */
    private boolean mayBeMultiplied(Observation seen, Symptom symptom) {
        FindingCode code = symptom.subject().code();
        return symptom.grade() == Grade.UNCLEAR
                && symptom.chart()
                        .filter(chart ->
                                code == FindingCode.OUTPUT_ROSE
                                        || (code == FindingCode.VOLUME_ROSE
                                                && seen.scope().changes(chart.metric().keys())
                                                && seen.after().series(chart.metric()).mean()
                                                        > chart.before()
                                                                * round.rules()
                                                                        .maxIncreaseFactor()))
                        .isPresent();
    }

    /**
     * Between two jobs a series has no items; it is in doubt if no run has had enough either, or
     * one has had far more than any before. A series that was never idle is no job.
     */
    private boolean isInDoubt(Observation seen, Symptom.Chart chart) {
        double most =
                seen.after().series(chart.metric()).range(round.millis(Comparison.WINDOW)).high();
        double enough = chart.before() * (1 - round.rules().maxVolumeDropPercent() / 100.0);
        double tooMuch =
                seen.before().series(chart.metric()).range(round.millis(Comparison.WINDOW)).high()
                        * round.rules().maxIncreaseFactor();
        Series recent = seen.before().series(chart.metric()).last(round.millis(Comparison.WINDOW));
        return chart.after() > 0
                || (chart.before() > 0 && recent.longestAtMost(0) == 0)
                || (most > 0 && most < enough)
                || (tooMuch > 0 && most > tooMuch && seen.scope().changes(chart.metric().keys()));
    }

    private static boolean isLoss(Symptom symptom) {
        return symptom.subject().code().isLoss();
    }

    private static boolean isUnclear(Observation seen, Symptom symptom) {
        return symptom.grade() == Grade.UNCLEAR
                && symptom.subject()
                        .component()
                        .map(seen.scope().affected()::contains)
                        .orElse(false)
                && symptom.chart().isPresent();
    }

    private static boolean has(List<Symptom> symptoms, Grade grade) {
        return symptoms.stream().anyMatch(each -> each.grade() == grade);
    }

    /**
     * Until when missing evidence is awaited. An outage of the server does not use that time up.
     *
     * @param reports that it has at least when the bake time counts as over
     */
    private Instant deadline(Observation seen, int reports) {
        Instant verified = seen.target().verifiedAt();
        // The control group may return later than the agent.
        Instant started = seen.target().startedAt();
        Instant controlBack =
                round.availability().restoredAt().isAfter(started)
                        ? round.availability().expectedUntil(started)
                        : verified;
        Duration delay =
                seen.scope().endpoints().stream()
                        .filter(each -> seen.scope().affected().contains(each.name().component()))
                        .map(ChangeScope.Endpoint::delay)
                        .reduce(
                                round.intervals(1),
                                BinaryOperator.maxBy(Comparator.naturalOrder()));
        return Collections.max(
                        List.of(
                                verified.plus(round.settings().bakeTime()),
                                verified.plus(delay).plus(round.intervals(reports - 1)),
                                round.observedSince(),
                                controlBack))
                .plus(round.intervals(PATIENCE))
                .plus(Observation.STORE_DELAY);
    }

    private static FlowSummary.Group summary(
            Observation seen,
            CheckResult result,
            List<Symptom> symptoms,
            Collection<FlowSummary.Group> doubts) {
        Optional<Symptom> decisive =
                symptoms.stream()
                        .filter(each ->
                                result == CheckResult.FAILED
                                        || (each.isCertain()
                                                && each.subject().code().isVolumeDrop())
                                        || (result != CheckResult.PASSED && isLoss(each)))
                        .findFirst();
        if (decisive.isPresent()) {
            return group(seen, released(decisive.get()), decisive.get().text());
        }
        if (result == CheckResult.PASSED) {
            return group(seen, FlowFinding.FLOWING, FlowFinding.FLOWING_TEXT);
        }
        return doubts.stream()
                .findFirst()
                .orElseGet(() ->
                        group(seen, FlowFinding.NO_TRAFFIC, "no data went through what changed"));
    }

    private static FlowSummary.Group group(Observation seen, FlowFinding finding, String text) {
        String host = seen.target().host();
        return new FlowSummary.Group(finding, 1, host.isEmpty() ? List.of() : List.of(host), text);
    }

    /** The closest of the codes that a wave's summary has. */
    private static FlowFinding released(Symptom symptom) {
        FindingCode code = symptom.subject().code();
        if (code.isVolumeDrop()) {
            return FlowFinding.LOWER_VOLUME;
        }
        return switch (symptom.grade()) {
            case BEFORE -> FlowFinding.FAILING_BEFORE;
            case ELSEWHERE, PAUSE -> FlowFinding.FAILING_ELSEWHERE;
            case SUSPECTED, UNCLEAR ->
                    code == FindingCode.REPORTS_STOPPED
                            ? FlowFinding.NO_REPORTS
                            : FlowFinding.NO_TRAFFIC;
            case FAIL ->
                    switch (code) {
                        case QUEUE_STALLED, QUEUE_GROWING -> FlowFinding.QUEUE_STALLED;
                        case DATA_REFUSED, ITEMS_LOST, SOURCE_BROKEN -> FlowFinding.DATA_REFUSED;
                        case CRASH_LOOP, REPORTS_STOPPED -> FlowFinding.REPORTS_STOPPED;
                        default -> FlowFinding.EXPORTS_FAIL;
                    };
        };
    }
}
