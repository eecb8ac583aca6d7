package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.util.List;
import java.util.Optional;

/**
 * Finds a filter or sampler that has begun to discard most of a pipeline, where the exporters hide
 * that because other pipelines send them more. Pure.
 */
record FilterRule(RoundInput round) {
    /** Of fewer items, a filter may discard most by chance. */
    private static final int MIN_ITEMS = 20;

    /** Close to the limit, two findings for one cause are better than none. */
    private static final double MARGIN = 0.8;

    /** Items that reached a processor, and that it passed on. */
    private record Counts(double in, double out, double seconds) {
        double passed() {
            return in > 0 ? out / in : 1;
        }
    }

    List<Symptom> of(Observation seen) {
        return seen.baseline().isEmpty()
                ? List.of()
                : seen.scope().filters().stream()
                        .flatMap(filter -> symptom(seen, filter).stream())
                        .distinct()
                        .toList();
    }

    private Optional<Symptom> symptom(Observation seen, ChangeScope.Filter filter) {
        double maxDrop = round.rules().maxVolumeDropPercent() / 100.0;
        double before =
                filter.earlier().stream()
                        .mapToDouble(each -> counts(seen.before(), each).passed())
                        .reduce(1, (one, other) -> one * other);
        Counts now = counts(seen.after(), filter.name());
        if (now.passed() >= before * (1 - maxDrop)) {
            return Optional.empty();
        }
        double expected = now.in() * before / now.seconds();
        double discarded = expected - now.out() / now.seconds();
        if (filter.exporters().stream()
                .anyMatch(each -> showsAt(seen, each, discarded / maxDrop))) {
            return Optional.empty();
        }
        boolean isCertain =
                now.in() * before >= MIN_ITEMS && seen.covers(round.millis(Comparison.FALL));
        return Optional.of(
                new Symptom(
                        Subject.of(FindingCode.OUTPUT_FELL, filter.name()),
                        isCertain ? Grade.PAUSE : Grade.SUSPECTED,
                        "%s passes on %s of the %s of its pipeline, where %s got through before"
                                .formatted(
                                        filter.name().component().id(),
                                        Figures.percent(now.passed()),
                                        filter.name().signal().text(),
                                        Figures.percent(before)),
                        seen.target().startedAt(),
                        Optional.empty()));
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

    private static Counts counts(AgentSeries reports, ComponentSignal processor) {
        double in = 0;
        double out = 0;
        double covered = 0;
        for (FlowSample sample : reports.samples()) {
            ComponentFigures figures = sample.figures().of(processor);
            double seconds = sample.span().toMillis() / 1000.0;
            in += figures.accepted() * seconds;
            out += figures.sent() * seconds;
            covered += seconds;
        }
        return new Counts(in, out, covered);
    }
}
