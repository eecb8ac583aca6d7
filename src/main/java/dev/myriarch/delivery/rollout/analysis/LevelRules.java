package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.ControlledComparison.Graded;
import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Fate;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Applies the {@link Comparison} to one agent: to the items of each receiver, the output per input
 * of each exporter, memory and CPU. Pure.
 */
record LevelRules(RoundInput round, ControlGroup control) {
    private static final double MIN_MEMORY_RISE = 100 << 20;
    private static final double MIN_CPU_RISE = 0.1;
    private static final double MIN_ITEMS_RISE = 1;

    /** Batches reach an exporter in another report than their receiver, so this is above 1. */
    private static final double MAX_OUTPUT_PER_INPUT = 1.5;

    /**
     * @param losses what {@link LossRules} has found: a fall with an error that counts against the
     *     change is reported as that error
     */
    List<Symptom> of(Observation seen, List<Symptom> losses) {
        List<Symptom> symptoms = new ArrayList<>();
        for (Endpoint endpoint : seen.scope().endpoints()) {
            if (!seen.before().hasTraffic(endpoint.keys())
                    || isRemovedWithItsSources(seen, endpoint)) {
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
            if (losses.stream()
                    .noneMatch(each -> each.isCertain() && each.isAbout(endpoint.keys()))) {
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

    /** A removed pipeline is one finding for each of its receivers. */
    private static boolean isRemovedWithItsSources(Observation seen, Endpoint endpoint) {
        return endpoint.isExporter()
                && endpoint.fate() == Fate.REMOVED
                && seen.before().hasTraffic(endpoint.related())
                && endpoint.related().stream()
                        .allMatch(key ->
                                seen.scope()
                                        .endpoint(key)
                                        .filter(each -> each.fate() == Fate.REMOVED)
                                        .isPresent());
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
        double rate = comparison(0).recent(before).mean();
        if (rate == 0
                || round.rules().maxVolumeDropPercent() >= 100
                || isDeclared(seen, name, source)) {
            return Optional.empty();
        }
        String text =
                "%s %s, and nothing took over: %s had %s %s a second"
                        .formatted(
                                name.component().id(),
                                how,
                                source.equals(name) ? "it" : "that receiver",
                                Figures.number(rate),
                                items(source));
        // A declaration holds only for the one that leaves a pipeline.
        Optional<ComponentSignal> leaving =
                Stream.concat(
                                Stream.of(source, name),
                                removedConverters(seen, name, source).stream()
                                        .filter(each -> !mayBeRemoved(seen, each)))
                        .filter(seen.scope().paths().removed()::contains)
                        .findFirst();
        if (round.rules().pausesOnUndeclaredEffect() && !round.isWatch() && leaving.isPresent()) {
            text +=
                    "; "
                            + seen.expectations()
                                    .matchingDeclaration(
                                            DeclaredEffect.of(
                                                    leaving.get().component(),
                                                    Optional.of(leaving.get().signal()),
                                                    DeclaredEffect.Type.REMOVED));
        }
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

    /**
     * Whether a declaration covers the loss of this source. An exporter's exact factor does,
     * because it includes the sources that the exporter loses; a range does not.
     */
    private static boolean isDeclared(
            Observation seen, ComponentSignal name, ComponentSignal source) {
        List<ComponentSignal> converters = removedConverters(seen, name, source);
        return mayBeRemoved(seen, name)
                || mayBeRemoved(seen, source)
                || (!converters.isEmpty()
                        && converters.stream().allMatch(each -> mayBeRemoved(seen, each)))
                || (!name.equals(source)
                        && seen.expectations().factor(name).isPresent()
                        && !seen.expectations().declaresRange(name));
    }

    private static boolean mayBeRemoved(Observation seen, ComponentSignal key) {
        return seen.expectations()
                .allows(key.component(), Optional.of(key.signal()), DeclaredEffect.Type.REMOVED);
    }

    /** The removed connectors that made the exporter's signal from the source's, such as count. */
    private static List<ComponentSignal> removedConverters(
            Observation seen, ComponentSignal exporter, ComponentSignal source) {
        Set<ComponentSignal> removed = seen.scope().paths().removed();
        return seen.scope().paths().exporters().getOrDefault(exporter, List.of()).stream()
                .filter(feed -> feed.isConverted() && feed.source().contains(source))
                .flatMap(feed -> feed.members().stream())
                .map(ComponentSignal::component)
                .filter(each ->
                        each.kind() == FlowComponentKind.CONNECTOR
                                && removed.contains(new ComponentSignal(each, source.signal())))
                .map(each -> new ComponentSignal(each, exporter.signal()))
                .filter(removed::contains)
                .sorted()
                .toList();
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
                .map(each -> mayBeDrift(seen, endpoint, comparison, each) ? each.unclear() : each)
                .map(each ->
                        endpoint.isShared()
                                ? listener(seen, endpoint, each)
                                : volume(seen, endpoint, each, false));
    }

    /** A receiver that keeps its settings mostly falls because its source sends less. */
    private static boolean mayBeDrift(
            Observation seen, Endpoint endpoint, Comparison comparison, Graded graded) {
        Deviation own = graded.deviation();
        SeriesKey metric = SeriesKey.items(endpoint.keys());
        return endpoint.fate() == Fate.KEPT
                && own.isFall()
                && !comparison.fallsFromLowest(
                        graded.baseline(), seen.after().series(metric).over(own.after()));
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

    /**
     * Where the fleet's sum cannot tell, only a listener that may be broken is asked about. A load
     * balancer also moves senders away from a closed port, so the sum does not excuse that: it
     * would hold until the last host has the change.
     */
    private Symptom listener(Observation seen, Endpoint endpoint, Graded graded) {
        Symptom symptom = volume(seen, endpoint, graded, false);
        Deviation own = graded.deviation();
        boolean mayBeBroken =
                endpoint.fate() != Fate.KEPT
                        || (seen.scope().kind() == ChangeScope.Kind.PROCESS && own.factor() == 0);
        return switch (control.movement(seen, SeriesKey.items(endpoint.keys()), own)) {
            case NONE -> symptom;
            case UNKNOWN ->
                    mayBeBroken ? symptom : symptom.graded(Grade.UNCLEAR, "senders may have moved");
            case MOVED ->
                    endpoint.closesAddress() && own.isFall()
                            ? symptom
                            : symptom.graded(
                                    Grade.ELSEWHERE,
                                    "the fleet's sum holds, so senders have moved");
        };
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
        if (hasInput && seen.after().series(metric).isEmpty()) {
            return Optional.of(
                    new Symptom(
                            Subject.of(FindingCode.OUTPUT_FELL, endpoint.name()),
                            Grade.UNCLEAR,
                            endpoint.name().component().id() + " has no input",
                            round.now(),
                            Optional.empty()));
        }
        return controlled(seen, metric, comparison)
                .filter(each -> !isFromNewSource(seen, endpoint, metric, each.deviation()))
                .map(each ->
                        itemsFollow(seen, endpoint, each.deviation(), plain)
                                        && !(hasInput
                                                && mayBeDelayed(
                                                        seen, endpoint, each.deviation(), plain))
                                ? each
                                : each.unclear())
                .map(each -> volume(seen, endpoint, each, hasInput))
                .map(each -> new QueueGrowthRule(round, control).explaining(seen, endpoint, each));
    }

    /** The change sends it further sources, and it exports about as much as they all receive. */
    private static boolean isFromNewSource(
            Observation seen, Endpoint endpoint, SeriesKey metric, Deviation own) {
        return endpoint.hasNewSource()
                && !own.isFall()
                && !metric.per().isEmpty()
                && seen.after().series(metric).over(own.after()).mean() <= MAX_OUTPUT_PER_INPUT;
    }

    /**
     * Another mix of sources changes the output per input too, but then the exported items do not
     * follow it. A fleet-wide change of traffic must not hide that they do.
     */
    private boolean itemsFollow(
            Observation seen, Endpoint endpoint, Deviation own, Comparison limits) {
        SeriesKey items = SeriesKey.items(endpoint.keys());
        Symptom.Chart chart = Symptom.Chart.of(seen, items, own);
        double traffic = control.factor(seen, items, own).orElse(1.0);
        return own.isFall()
                ? chart.after()
                        < chart.before() * Math.max(1, traffic) * Math.sqrt(limits.minFactor())
                : chart.after()
                        > chart.before() * Math.min(1, traffic) * Math.sqrt(limits.maxFactor())
                                + MIN_ITEMS_RISE;
    }

    /**
     * A batch or a queue exports a job's items in a later report than the receiver counts them.
     * Then the totals of the period do not deviate, with its own input or with the earlier one.
     */
    private boolean mayBeDelayed(
            Observation seen, Endpoint endpoint, Deviation own, Comparison limits) {
        SeriesKey metric =
                new SeriesKey(SeriesKey.Field.ITEMS, endpoint.keys(), endpoint.related());
        double expected = seen.before().series(metric).over(own.before()).mean();
        double output =
                seen.after().series(SeriesKey.items(endpoint.keys())).over(own.after()).mean();
        Series input = seen.after().series(SeriesKey.items(endpoint.related()));
        long delay = endpoint.delay().toMillis();
        return LongStream.of(0, delay < round.millis(1) ? 0 : delay + round.millis(1))
                .mapToObj(shift ->
                        input.over(
                                new Series.Period(
                                        own.after().from() - shift, own.after().to() - shift)))
                .filter(each -> !each.isEmpty())
                .mapToDouble(each -> each.mean() * expected)
                .anyMatch(due ->
                        own.isFall()
                                ? output >= due * Math.sqrt(limits.minFactor())
                                : output <= due * Math.sqrt(limits.maxFactor()));
    }

    private Symptom volume(Observation seen, Endpoint endpoint, Graded graded, boolean isPerInput) {
        Deviation deviation = graded.deviation();
        Symptom.Chart chart = Symptom.Chart.of(seen, SeriesKey.items(endpoint.keys()), deviation);
        FindingCode code;
        String verb;
        if (chart.after() == 0) {
            code = FindingCode.VANISHED;
            verb = "stopped";
        } else if (deviation.isFall()) {
            code = isPerInput ? FindingCode.OUTPUT_FELL : FindingCode.VOLUME_FELL;
            double remaining = chart.after() / chart.before();
            verb =
                    isPerInput && !Comparison.isAlike(remaining, deviation.factor())
                            ? fallPerInput(
                                    remaining,
                                    Symptom.Chart.of(
                                            seen, SeriesKey.items(endpoint.related()), deviation))
                            : "fell by " + Figures.percent(1 - remaining);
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
            Symptom.Chart input =
                    Symptom.Chart.of(seen, SeriesKey.items(endpoint.related()), deviation);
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

    /**
     * From the figures that the text shows: the deviation leaves out the reports with a backlog.
     */
    private static String fallPerInput(double remaining, Symptom.Chart input) {
        double factor = remaining * input.before() / input.after();
        return (factor < 1 ? "fell by " + Figures.percent(1 - factor) : "varied")
                + " relative to its input";
    }

    private Optional<Symptom> resource(
            Observation seen, SeriesKey metric, FindingCode code, String name, double minRise) {
        Comparison comparison =
                new Comparison(round.millis(1), 0, round.rules().maxIncreaseFactor(), minRise);
        return controlled(seen, metric, comparison)
                .map(each -> {
                    Symptom.Chart chart = Symptom.Chart.of(seen, metric, each.deviation());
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

    private Optional<Graded> controlled(Observation seen, SeriesKey metric, Comparison comparison) {
        return new ControlledComparison(round, control).of(seen, metric, comparison);
    }
}
