package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Certainty;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a filter or sampler that has begun to discard most of a pipeline, where the exporters hide
 * that because other pipelines send them more. Pure.
 */
record FilterRule(RoundInput round) {
    /** Close to the limit, two findings for one cause are better than none. */
    private static final double MARGIN = 0.8;

    /** The items that a filter has always discarded may vary by this factor. */
    private static final double DRIFT = 1.2;

    /**
     * @param levels what {@link LevelRules} has found
     */
    List<Symptom> of(Observation seen, List<Symptom> levels) {
        return seen.baseline().isEmpty()
                ? List.of()
                : seen.scope().filters().stream()
                        .flatMap(filter -> symptom(seen, filter, levels).stream())
                        .distinct()
                        .toList();
    }

    private Optional<Symptom> symptom(
            Observation seen, ChangeScope.Filter filter, List<Symptom> levels) {
        double maxDrop = round.rules().maxVolumeDropPercent() / 100.0;
        Series before = passed(seen.before(), filter.earlier());
        Series after = passed(seen.after(), Set.of(filter.name()));
        Optional<Deviation> fall =
                new Comparison(round.millis(1), 1 - maxDrop, 0, 0)
                        .compare(before, after, 1)
                        .filter(each -> each.certainty() != Certainty.WITHIN_VARIATION);
        if (fall.isEmpty()) {
            return Optional.empty();
        }
        double expected = before.over(fall.get().before()).mean();
        Series now = after.over(fall.get().after());
        double discarded = (expected - now.mean()) * input(now);
        double earlierInput = input(before.over(fall.get().before()));
        // While a large source pauses, the rest may be what the filter has always discarded.
        boolean isOtherMix =
                input(now) < earlierInput * (1 - maxDrop)
                        && input(now) * (1 - now.mean()) <= DRIFT * earlierInput * (1 - expected);
        // One cause is one finding. This fall is still named, so that an open finding about it
        // stays.
        boolean isLeftToExporter =
                filter.exporters().stream()
                                .anyMatch(each -> showsAt(seen, each, discarded / maxDrop))
                        || levels.stream()
                                .anyMatch(each ->
                                        each.isAbout(filter.exporters())
                                                && each.subject().code() == FindingCode.OUTPUT_FELL
                                                && (each.isCertain()
                                                        || each.grade() == Grade.SUSPECTED));
        // A job may have items in only one report, and then there is no further one to wait for.
        boolean isCertain =
                fall.get().certainty() == Certainty.CERTAIN
                        || (seen.covers(round.millis(Comparison.FALL))
                                && after.mean() < expected * (1 - maxDrop));
        return Optional.of(
                new Symptom(
                        Subject.of(FindingCode.OUTPUT_FELL, filter.name()),
                        isLeftToExporter || isOtherMix
                                ? Grade.UNCLEAR
                                : isCertain ? Grade.PAUSE : Grade.SUSPECTED,
                        "%s passes on %s of the %s of its pipeline, where %s got through before"
                                .formatted(
                                        filter.name().component().id(),
                                        Figures.percent(now.mean()),
                                        filter.name().signal().text(),
                                        Figures.percent(expected)),
                        fall.get().after().start(),
                        Optional.of(
                                new Symptom.Chart(
                                        SeriesKey.of(SeriesKey.Field.PASSED, Set.of(filter.name())),
                                        100 * expected,
                                        100 * now.mean(),
                                        fall.get().factor()))));
    }

    /**
     * The undecided fall at a filter of a part's pipeline. A finding about the exporter decides it,
     * or an operator could not accept an intended filter.
     */
    static Optional<Symptom> doubt(
            ChangeScope scope, ChangeScope.Part part, List<Symptom> symptoms) {
        Set<ComponentSignal> filters =
                scope.filters().stream()
                        .filter(filter -> filter.parts().contains(part.name()))
                        .filter(filter ->
                                symptoms.stream()
                                        .noneMatch(each ->
                                                each.isCertain()
                                                        && each.subject().code().isVolumeDrop()
                                                        && each.isAbout(filter.exporters())))
                        .map(ChangeScope.Filter::name)
                        .collect(Collectors.toSet());
        return symptoms.stream()
                .filter(each -> each.isUndecided() && each.isAbout(filters))
                .findFirst();
    }

    /** Items a second. */
    private static double input(Series passed) {
        return passed.base() * 1000 / (double) passed.span();
    }

    /** Whether the exporter had so few items that {@link LevelRules} reports their fall. */
    private boolean showsAt(Observation seen, ComponentSignal exporter, double maxRate) {
        double rate =
                seen.before()
                        .series(SeriesKey.items(seen.scope().keys(exporter)))
                        .last(round.millis(Comparison.WINDOW))
                        .mean();
        return rate > 0 && rate < maxRate * MARGIN;
    }

    /**
     * The share of their items that get through all of these processors, in the reports in which
     * they had any. Without processors it is 1.
     */
    static Series passed(AgentSeries reports, Set<ComponentSignal> processors) {
        List<Series.Point> points = new ArrayList<>();
        for (FlowSample sample : reports.samples()) {
            double input = processors.isEmpty() ? 1 : 0;
            double share = 1;
            for (ComponentSignal processor : processors) {
                ComponentFigures figures = sample.figures().of(processor);
                input = Math.max(input, figures.accepted());
                share *= figures.accepted() > 0 ? figures.sent() / figures.accepted() : 1;
            }
            double items = input * (double) sample.span().toMillis() / 1000;
            if (items > 0) {
                points.add(
                        new Series.Point(
                                sample.from().toEpochMilli(),
                                sample.to().toEpochMilli(),
                                items * share,
                                items));
            }
        }
        return new Series(points);
    }
}
