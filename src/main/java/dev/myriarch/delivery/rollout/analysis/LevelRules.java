package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.ChangeScope.Fate;
import dev.myriarch.delivery.rollout.analysis.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the {@link Comparison} to one agent: to the items of each receiver, the output per input
 * of each exporter, memory and CPU. Pure.
 */
record LevelRules(RoundInput round, ControlGroup control) {
    private static final double MIN_MEMORY_RISE = 100 << 20;
    private static final double MIN_CPU_RISE = 0.2;
    private static final double MIN_ITEMS_RISE = 1;

    /** Batches reach an exporter in another report than their receiver, so this is above 1. */
    private static final double MAX_OUTPUT_PER_INPUT = 1.5;

    /** Without a control group, traffic is compared only with a baseline of at most this age. */
    private static final Duration MAX_UNCONTROLLED = Duration.ofMinutes(15);

    /** A fleet's sum that changes by less than this share holds. */
    private static final double SUM_TOLERANCE = 0.1;

    /**
     * @param losses what {@link LossRules} has found: a fall with an error is reported as that
     *     error
     */
    List<Symptom> of(Observation seen, List<Symptom> losses) {
        List<Symptom> symptoms = new ArrayList<>();
        for (Endpoint endpoint : seen.scope().endpoints()) {
            if (!seen.before().hasTraffic(endpoint.keys())) {
                continue;
            }
            if (endpoint.fate() == Fate.REMOVED) {
                removed(
                                seen,
                                endpoint.name(),
                                endpoint.name(),
                                "is no longer in a "
                                        + endpoint.name().signal().text()
                                        + " pipeline")
                        .ifPresent(symptoms::add);
                continue;
            }
            for (ComponentSignal source : endpoint.disconnected()) {
                removed(
                                seen,
                                endpoint.name(),
                                source,
                                "no longer gets the items of " + source.component().id())
                        .ifPresent(symptoms::add);
            }
            if (losses.stream().noneMatch(each -> each.isAbout(endpoint.keys()))) {
                (endpoint.isExporter() ? exporter(seen, endpoint) : receiver(seen, endpoint))
                        .ifPresent(symptoms::add);
            }
        }
        resource(seen, SeriesKey.MEMORY, FindingCode.MEMORY_ROSE, "memory", MIN_MEMORY_RISE)
                .ifPresent(symptoms::add);
        resource(seen, SeriesKey.CPU, FindingCode.CPU_ROSE, "CPU", MIN_CPU_RISE)
                .ifPresent(symptoms::add);
        return symptoms;
    }

    private Comparison comparison(double minRise) {
        DataFlowRules rules = round.rules();
        return new Comparison(
                round.millis(1),
                1 - rules.maxVolumeDropPercent() / 100.0,
                rules.maxIncreaseFactor(),
                minRise);
    }

    /** The configuration says that these items are gone, so there is nothing to wait for. */
    private Optional<Symptom> removed(
            Observation seen, ComponentSignal name, ComponentSignal source, String how) {
        SeriesKey metric = SeriesKey.items(Set.of(source));
        Series before = seen.before().series(metric);
        double recent = comparison(0).recent(before).mean();
        double rate = recent > 0 ? recent : before.mean();
        if (rate == 0 || round.rules().maxVolumeDropPercent() >= 100) {
            return Optional.empty();
        }
        String text =
                "%s %s, and nothing took over: it had %s %s a second"
                        .formatted(name.component().id(), how, Figures.number(rate), items(source));
        Subject subject =
                new Subject(
                        FindingCode.VANISHED,
                        Optional.of(name.component()),
                        Optional.of(name.signal()),
                        source.equals(name) ? "" : source.component().id());
        SeriesKey own = SeriesKey.items(seen.scope().keys(name));
        Symptom.Chart chart =
                new Symptom.Chart(
                        own,
                        source.equals(name)
                                ? rate
                                : comparison(0).recent(seen.before().series(own)).mean(),
                        seen.after().series(own).last(round.millis(Comparison.FALL)).mean(),
                        0);
        return Optional.of(
                new Symptom(
                        subject, Grade.PAUSE, text, seen.target().startedAt(), Optional.of(chart)));
    }

    private static String items(ComponentSignal key) {
        return switch (key.signal()) {
            case LOGS -> "log records";
            case METRICS -> "data points";
            case TRACES -> "spans";
            case PROFILES -> "profile samples";
        };
    }

    private Optional<Symptom> receiver(Observation seen, Endpoint endpoint) {
        SeriesKey metric = SeriesKey.items(endpoint.keys());
        Comparison comparison = comparison(MIN_ITEMS_RISE);
        return controlled(seen, metric, comparison)
                .filter(each -> !isTakenOver(seen, endpoint, comparison, each.deviation()))
                .map(each -> {
                    Symptom symptom = volume(seen, endpoint, each, false);
                    return hasMoved(seen, endpoint, metric, each.deviation())
                                    || (each.deviation().isFall()
                                            && hasOtherSignalMoved(seen, endpoint))
                            ? symptom.graded(
                                    Grade.ELSEWHERE, "the fleet's sum holds, so senders have moved")
                            : symptom;
                });
    }

    private boolean isTakenOver(
            Observation seen, Endpoint endpoint, Comparison comparison, Deviation own) {
        Set<ComponentSignal> together = new HashSet<>(endpoint.keys());
        return own.isFall()
                && together.addAll(endpoint.related())
                && controlled(seen, SeriesKey.items(together), comparison)
                        .filter(each -> each.deviation().isFall())
                        .isEmpty();
    }

    /** Senders take all their signals along, and a small one can be lost in the others' noise. */
    private boolean hasOtherSignalMoved(Observation seen, Endpoint endpoint) {
        return seen.scope().endpoints().stream()
                .filter(other -> !other.equals(endpoint))
                .filter(other -> other.name().component().equals(endpoint.name().component()))
                .anyMatch(other -> {
                    SeriesKey metric = SeriesKey.items(other.keys());
                    return controlled(seen, metric, comparison(MIN_ITEMS_RISE))
                            .filter(each ->
                                    each.deviation().isFall() && each.grade() != Grade.UNCLEAR)
                            .filter(each -> hasMoved(seen, other, metric, each.deviation()))
                            .isPresent();
                });
    }

    /** A restart closes connections, and a load balancer gives them to other hosts. */
    private boolean hasMoved(Observation seen, Endpoint endpoint, SeriesKey metric, Deviation own) {
        if (!endpoint.isShared() || endpoint.fate() != Fate.KEPT) {
            return false;
        }
        double before = seen.before().series(metric).over(own.before()).mean();
        double difference = seen.after().series(metric).over(own.after()).mean() - before;
        AgentId self = seen.target().agent();
        double others = control.othersSum(self, metric, own, own.before());
        double total = difference + control.othersSum(self, metric, own, own.after()) - others;
        // A new version can break a receiver whose settings stay, so the others must show the gain.
        double tolerance =
                seen.scope().kind() == ChangeScope.Kind.PROCESS
                        ? 0
                        : (others + before) * SUM_TOLERANCE;
        return Math.abs(total) <= Math.max(Math.abs(difference) / 2, tolerance);
    }

    /** Without a counted input, as behind some receivers, its items are compared as they are. */
    private Optional<Symptom> exporter(Observation seen, Endpoint endpoint) {
        boolean hasInput = seen.before().hasTraffic(endpoint.related());
        SeriesKey metric =
                new SeriesKey(
                        SeriesKey.Field.ITEMS,
                        endpoint.keys(),
                        hasInput ? endpoint.related() : Set.of());
        Comparison plain = comparison(hasInput ? 0 : MIN_ITEMS_RISE);
        // Items that are held back arrive in bursts, so the periods must be longer.
        Comparison comparison =
                new Comparison(
                        Math.max(plain.interval(), endpoint.delay().toMillis()),
                        plain.minFactor(),
                        plain.maxFactor(),
                        plain.minRise());
        if (hasInput && seen.after().series(metric).last(2 * comparison.interval()).isEmpty()) {
            return Optional.of(
                    new Symptom(
                            Subject.of(FindingCode.OUTPUT_FELL, endpoint.name()),
                            Grade.UNCLEAR,
                            endpoint.name().component().id() + " has no input",
                            round.now(),
                            Optional.empty()));
        }
        // Another mix of sources changes the ratio too, but then the items do not follow it.
        return controlled(seen, metric, comparison)
                .filter(each -> !isFromNewSource(seen, endpoint, metric, each.deviation()))
                .map(each -> volume(seen, endpoint, each, hasInput))
                .filter(each ->
                        each.chart().filter(chart -> hasSameDirection(chart, plain)).isPresent());
    }

    /** The change sends it further sources, and it exports about as much as they all receive. */
    private static boolean isFromNewSource(
            Observation seen, Endpoint endpoint, SeriesKey metric, Deviation own) {
        return endpoint.hasNewSource()
                && !own.isFall()
                && !metric.per().isEmpty()
                && seen.after().series(metric).over(own.after()).mean() <= MAX_OUTPUT_PER_INPUT;
    }

    private static boolean hasSameDirection(Symptom.Chart chart, Comparison limits) {
        return chart.factor() < 1
                ? chart.after() < chart.before() * Math.sqrt(limits.minFactor())
                : chart.after() > chart.before() * Math.sqrt(limits.maxFactor()) + MIN_ITEMS_RISE;
    }

    private Symptom volume(Observation seen, Endpoint endpoint, Graded graded, boolean isPerInput) {
        Deviation deviation = graded.deviation();
        Symptom.Chart chart = chart(seen, SeriesKey.items(endpoint.keys()), deviation);
        FindingCode code;
        String verb;
        if (chart.after() == 0) {
            code = FindingCode.VANISHED;
            verb = "stopped";
        } else if (deviation.isFall()) {
            code = isPerInput ? FindingCode.OUTPUT_FELL : FindingCode.VOLUME_FELL;
            verb = "fell by " + Figures.percent(1 - chart.after() / chart.before());
        } else {
            code = isPerInput ? FindingCode.OUTPUT_ROSE : FindingCode.VOLUME_ROSE;
            verb = "rose";
        }
        String text =
                "%s: %s %s, %s"
                        .formatted(
                                endpoint.name().component().id(),
                                endpoint.name().signal().text(),
                                verb,
                                Figures.change(
                                        Measurement.Unit.ITEMS_PER_SECOND,
                                        chart.before(),
                                        chart.after()));
        if (isPerInput) {
            Symptom.Chart input = chart(seen, SeriesKey.items(endpoint.related()), deviation);
            text +=
                    ", while its input went "
                            + Figures.change(
                                    Measurement.Unit.ITEMS_PER_SECOND,
                                    input.before(),
                                    input.after());
        }
        return new Symptom(
                Subject.of(code, endpoint.name()),
                graded.grade(),
                text,
                deviation.after().start(),
                Optional.of(chart));
    }

    private Optional<Symptom> resource(
            Observation seen, SeriesKey metric, FindingCode code, String name, double minRise) {
        Comparison comparison =
                new Comparison(round.millis(1), 0, round.rules().maxIncreaseFactor(), minRise);
        return controlled(seen, metric, comparison)
                .map(each -> {
                    Symptom.Chart chart = chart(seen, metric, each.deviation());
                    return new Symptom(
                            Subject.of(code, ""),
                            each.grade(),
                            name
                                    + " rose "
                                    + Figures.change(
                                            metric.field().unit, chart.before(), chart.after()),
                            each.deviation().after().start(),
                            Optional.of(chart));
                });
    }

    private static Symptom.Chart chart(Observation seen, SeriesKey metric, Deviation deviation) {
        return new Symptom.Chart(
                metric,
                seen.before().series(metric).over(deviation.before()).mean(),
                seen.after().series(metric).over(deviation.after()).mean(),
                deviation.factor());
    }

    private record Graded(Deviation deviation, Grade grade) {}

    /** The control group can only explain a deviation; it never makes one. */
    private Optional<Graded> controlled(Observation seen, SeriesKey metric, Comparison comparison) {
        Series before = seen.before().series(metric);
        Series after = seen.after().series(metric);
        Optional<Deviation> alone = comparison.compare(before, after, 1);
        if (alone.isEmpty()) {
            return Optional.empty();
        }
        Deviation own = alone.get();
        Optional<Double> factor = control.factor(seen, metric, own);
        if (metric.followsTraffic()
                && (!before.covers(round.millis(2))
                        || (factor.isEmpty() && !holdsWithoutControl(seen, metric, own)))) {
            return Optional.of(new Graded(own, Grade.UNCLEAR));
        }
        double scale =
                factor.map(each -> own.isFall() ? Math.min(1, each) : Math.max(1, each))
                        .orElse(1.0);
        return comparison
                .compare(before, after, scale)
                .filter(each -> each.isFall() == own.isFall())
                .map(each ->
                        new Graded(
                                each,
                                switch (each.certainty()) {
                                    case CERTAIN -> Grade.PAUSE;
                                    case TOO_SHORT -> Grade.SUSPECTED;
                                    case WITHIN_VARIATION -> Grade.UNCLEAR;
                                }));
    }

    /**
     * Traffic that changed together with the configuration counts without a control group. Later on
     * it may be the time of day, unless a changed component has none at all and others have some.
     */
    private boolean holdsWithoutControl(Observation seen, SeriesKey metric, Deviation own) {
        if (seen.isFirstJudgement()
                && own.after().from() - own.before().to() <= MAX_UNCONTROLLED.toMillis()) {
            return true;
        }
        return own.factor() == 0
                && metric.keys().stream()
                        .flatMap(key -> seen.scope().endpoint(key).stream())
                        .anyMatch(each -> each.fate() == Fate.CHANGED)
                && control.mean(metric, own.after()).orElse(1.0) > 0;
    }
}
