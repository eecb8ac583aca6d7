package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.ExpectedStep.Factors;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Fate;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.Series.Range;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.series.SourceMix;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.delivery.rollout.graph.ChangedPaths.Feed;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives what each series that a change touches should do on one agent. A declared effect is
 * checked at its component, or at the exporters behind it if the component counts no items.
 * Confined to one judgement.
 */
final class ExpectedSteps {
    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private final Observation seen;
    private final Expectations declared;
    private final ChangedPaths paths;
    private final long interval;
    private final Expectations.Range limits;
    private final Map<ChangedPaths.Processor, ExpectedStep> processors = new LinkedHashMap<>();

    private ExpectedSteps(Observation seen, RoundInput round) {
        this.seen = seen;
        interval = round.millis(1);
        limits = round.directionLimits();
        declared = seen.expectations();
        paths = seen.scope().paths();
    }

    static List<ExpectedStep> of(Observation seen, RoundInput round) {
        return new ExpectedSteps(seen, round).all();
    }

    private List<ExpectedStep> all() {
        paths.processors().stream()
                .filter(this::isChecked)
                .forEach(each -> processors.put(each, processor(each)));
        List<ExpectedStep> all = new ArrayList<>(processors.values());
        for (Endpoint each : seen.scope().endpoints()) {
            List<Feed> feeds = paths.exporters().get(each.name());
            if (feeds != null) {
                all.add(exporter(each, feeds));
            } else if (!each.isExporter() && isChecked(each)) {
                all.add(receiver(each));
            }
        }
        return all;
    }

    private boolean isChecked(ChangedPaths.Processor processor) {
        return seen.after().hasTraffic(Set.of(processor.name()))
                && (factor(processor.name()).isPresent()
                        || (processor.mayLoseItems()
                                && processor.earlier().stream().noneMatch(this::mayBeRemoved)
                                && processor.exporters().stream()
                                        .allMatch(each -> factor(each).isEmpty())));
    }

    private boolean isChecked(Endpoint receiver) {
        return receiver.fate() == Fate.CHANGED
                || (receiver.fate() != Fate.REMOVED
                        && paths.used().contains(receiver.name())
                        && factor(receiver.name()).isPresent());
    }

    private Optional<Range> factor(ComponentSignal key) {
        return declared.factor(key, limits).map(each -> new Range(each.low(), each.high()));
    }

    private boolean isRequired(ComponentSignal key) {
        return declared.declares(key, DeclaredEffect.Type.FACTOR);
    }

    private boolean mayBeRemoved(ComponentSignal key) {
        return paths.removed().contains(key)
                && declared.allows(
                        key.component(), Optional.of(key.signal()), DeclaredEffect.Type.REMOVED);
    }

    private Factors own(ComponentSignal name, Range neutral) {
        return Factors.of(
                neutral,
                factor(name).orElse(Range.ONE),
                isRequired(name),
                declared.declaresRange(name));
    }

    private ExpectedStep receiver(Endpoint receiver) {
        ComponentSignal name = receiver.name();
        SeriesKey metric = SeriesKey.items(receiver.keys());
        LevelStep step =
                LevelStep.ofTraffic(
                        seen.before().series(metric), seen.after().series(metric), interval);
        Range neutral = Range.ONE;
        if (step.isMeasured() && (!isRequired(name) || declared.declaresRange(name))) {
            // New receivers of its type may have taken items over.
            double moved =
                    rate(seen.after(), receiver.related(), step.after()) / step.before().mean();
            neutral = neutral.including(Math.max(0, 1 - moved));
        }
        Range own = factor(name).orElseGet(() -> replacement(receiver));
        Set<ComponentSignal> exporters =
                seen.scope().endpoints().stream()
                        .filter(each -> each.isExporter() && each.related().contains(name))
                        .map(Endpoint::name)
                        .collect(Collectors.toSet());
        return new ExpectedStep(
                name,
                metric,
                exporters,
                step,
                Factors.of(neutral, own, isRequired(name), declared.declaresRange(name)));
    }

    /**
     * A new component counts as the successor of a removed one, unless the change says otherwise.
     */
    private Range replacement(Endpoint endpoint) {
        boolean mayFall =
                endpoint.keys().stream()
                        .anyMatch(each -> !each.equals(endpoint.name()) && mayBeRemoved(each));
        boolean mayRise =
                endpoint.keys().stream()
                        .anyMatch(each ->
                                declared.declares(each, DeclaredEffect.Type.SENT_AGAIN)
                                        || (endpoint.keys().size() > 1
                                                && declared.declares(
                                                        each, DeclaredEffect.Type.NEW)));
        return new Range(mayFall ? 0 : 1, mayRise ? UNLIMITED : 1);
    }

    private ExpectedStep processor(ChangedPaths.Processor processor) {
        ComponentSignal name = processor.name();
        LevelStep step =
                LevelStep.ofShare(
                        FilterRule.passed(seen.before(), processor.earlier()),
                        FilterRule.passed(seen.after(), Set.of(name)),
                        interval,
                        seen.covers(Judge.EVIDENCE * interval));
        List<Feed> feeds =
                processor.sources().stream()
                        .map(each -> new Feed(each, 1, 1, Set.of(), false))
                        .toList();
        Range neutral = step.before().mean() == 1 ? Range.ONE : mix(feeds, step, _ -> Range.ONE);
        Set<ComponentSignal> names = new HashSet<>(processor.earlier());
        names.add(name);
        return new ExpectedStep(
                name,
                SeriesKey.of(SeriesKey.Field.PASSED, names),
                processor.exporters(),
                step,
                allowingOtherMix(name, own(name, neutral)));
    }

    /**
     * Lets a filter whose edit can only drop more pass a larger share, up to the policy's limit.
     * Such a rise comes from another mix of data, not from the change.
     */
    private Factors allowingOtherMix(ComponentSignal filter, Factors own) {
        return own.isRange() && !own.mustShow() && seen.scope().known().onlyFewer().contains(filter)
                ? new Factors(
                        own.neutral(),
                        own.declared(),
                        own.expected().including(limits.high()),
                        own.isRequired(),
                        true)
                : own;
    }

    private ExpectedStep exporter(Endpoint exporter, List<Feed> feeds) {
        ComponentSignal name = exporter.name();
        boolean hasInput = seen.before().hasTraffic(exporter.related());
        SeriesKey metric =
                new SeriesKey(
                        SeriesKey.Field.ITEMS,
                        exporter.keys(),
                        hasInput ? exporter.related() : Set.of());
        // The factor of a new exporter is the share of its input that it sends.
        Series before =
                exporter.fate() == Fate.ADDED && hasInput && isRequired(name)
                        ? FilterRule.passed(seen.before(), Set.of())
                        : seen.before().series(metric);
        Series after = seen.after().series(metric);
        LevelStep step =
                hasInput
                        ? LevelStep.ofOutput(before, after, interval, exporter.delay().toMillis())
                        : LevelStep.ofTraffic(before, after, interval);
        return new ExpectedStep(
                name, metric, exporter.keys(), step, factors(exporter, feeds, step));
    }

    /** An exporter's own factor includes those of the components before it. */
    private Factors factors(Endpoint exporter, List<Feed> feeds, LevelStep step) {
        ComponentSignal name = exporter.name();
        Range neutral = mix(feeds, step, _ -> Range.ONE);
        if (factor(name).isPresent()) {
            return own(name, neutral);
        }
        boolean isRequired =
                feeds.stream()
                        .flatMap(each -> each.members().stream())
                        .anyMatch(each -> isRequired(each) && checked(each).isEmpty());
        Range replacement = replacement(exporter);
        return new Factors(
                neutral,
                mix(feeds, step, each -> along(each, name, false)).times(replacement),
                mix(feeds, step, each -> along(each, name, true)).times(replacement),
                isRequired,
                feeds.stream()
                        .flatMap(each -> each.members().stream())
                        .anyMatch(declared::declaresRange));
    }

    /**
     * @param withMeasured a step that has a finding of its own counts as expected
     */
    private Range along(Feed feed, ComponentSignal exporter, boolean withMeasured) {
        if (feed.pathsAfter() == 0) {
            return withMeasured
                            || mayBeRemoved(exporter)
                            || feed.source().stream().anyMatch(this::mayBeRemoved)
                    ? Range.of(0)
                    : Range.ONE;
        }
        Range all =
                feed.members().stream()
                        .map(each -> at(each, exporter, withMeasured))
                        .reduce(Range.ONE, Range::times);
        if (withMeasured
                && Stream.concat(feed.source().stream(), feed.members().stream())
                        .anyMatch(declared::declaresRange)) {
            all = all.times(ofUnchangedFilters(feed));
        }
        if (declared.declares(exporter, DeclaredEffect.Type.SECOND_PATH)) {
            all =
                    all.including(2 * all.high())
                            .including(
                                    feed.pathsAfter() > feed.pathsBefore()
                                            ? UNLIMITED
                                            : all.high());
        }
        // Another of its pipelines may pass these processors by.
        return feed.pathsAfter() > 1 ? all.including(1) : all;
    }

    /**
     * How far the unchanged filters have moved the volume. Behind a component with a declared range
     * they get other items, so the share that they pass changes too.
     */
    private Range ofUnchangedFilters(Feed feed) {
        return paths.processors().stream()
                .filter(each ->
                        feed.members().contains(each.name())
                                && !each.mayLoseItems()
                                && !processors.containsKey(each))
                .map(each -> processor(each).step())
                .filter(each -> each.isMeasured() && each.before().mean() < 1)
                .map(each -> Range.ONE.including(each.factor()))
                .reduce(Range.ONE, Range::times);
    }

    private Range at(ComponentSignal member, ComponentSignal exporter, boolean withMeasured) {
        boolean isLeftOut =
                mayBeRemoved(member) || declared.declares(member, DeclaredEffect.Type.LEAVES_PATH);
        Range own = factor(member).orElse(isLeftOut ? new Range(1, UNLIMITED) : Range.ONE);
        var counted = checked(member);
        if (counted.isEmpty()) {
            return own;
        }
        ExpectedStep measured = counted.get().getValue();
        if (withMeasured && measured.step().isMeasured()) {
            own = own.including(measured.asDeclared(measured.step().factor()));
        }
        if (counted.get().getKey().fullyFed().contains(exporter)) {
            return own;
        }
        // All of the difference may be in this exporter's part of the items, or none.
        return new Range(
                own.low() < 1 ? DeclaredEffect.MIN_FACTOR : 1, own.high() > 1 ? UNLIMITED : 1);
    }

    private Optional<Map.Entry<ChangedPaths.Processor, ExpectedStep>> checked(
            ComponentSignal member) {
        return processors.entrySet().stream()
                .filter(each -> each.getKey().name().equals(member))
                .findFirst();
    }

    private Range mix(List<Feed> feeds, LevelStep step, Function<Feed, Range> factor) {
        return SourceMix.factor(
                feeds.stream()
                        .map(each ->
                                new SourceMix.Source(
                                        rate(seen.before(), each.source(), step.before()),
                                        rate(seen.after(), each.source(), step.after()),
                                        copies(each, each.pathsBefore()),
                                        copies(each, each.pathsAfter()),
                                        factor.apply(each)))
                        .toList(),
                step.before().mean());
    }

    private static double copies(Feed feed, int paths) {
        return feed.isConverted() && paths > 0 ? UNLIMITED : paths;
    }

    /** The items a second of these receivers, in the reports that another series has. */
    private static double rate(AgentSeries reports, Set<ComponentSignal> receivers, Series during) {
        Series items = reports.series(SeriesKey.items(receivers));
        return new Series(
                        during.points().stream()
                                .flatMap(each ->
                                        items
                                                .over(new Series.Period(each.from(), each.to()))
                                                .points()
                                                .stream())
                                .toList())
                .mean();
    }
}
