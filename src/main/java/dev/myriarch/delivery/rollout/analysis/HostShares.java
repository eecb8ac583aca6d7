package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Names the hosts on which a new or changed processor passes on a far other share than on the
 * median host. Counts cannot tell whether such a host has lost a service or only has other data, so
 * this is a note and no finding. Part of a {@link Tally}; not thread-safe.
 */
final class HostShares {
    private static final int MAX_PROCESSORS = 10;
    private static final int MAX_NAMED = 3;

    /** Factors are rounded to hundredths and capped at this, which bounds the number of groups. */
    private static final double MAX_FACTOR = 5;

    /** A smaller difference between two factors moves too few items to name a host. */
    private static final double MIN_DIFFERENCE = 0.1;

    /** With more noise than this, a host's factor could be far from the others by chance. */
    private static final double MAX_MARGIN = 0.35;

    private final Map<Processor, SortedMap<Double, Hosts>> byFactor = new LinkedHashMap<>();

    /** Hosts with distinct changes are meant to differ. */
    private record Processor(String change, ComponentSignal name) {}

    /** The hosts with one factor; {@code first} is the lowest of their names. */
    private record Hosts(int count, String first) {
        Hosts plus(Hosts other) {
            return new Hosts(
                    count + other.count, first.compareTo(other.first) <= 0 ? first : other.first);
        }
    }

    void add(String change, Observation seen, long interval) {
        if (seen.before().isEmpty()) {
            return;
        }
        String host =
                seen.target().host().isEmpty()
                        ? seen.target().agent().toString()
                        : seen.target().host();
        for (ChangedPaths.Processor each : seen.scope().paths().processors()) {
            if (each.mayLoseItems()) {
                factor(each, seen, interval)
                        .ifPresent(factor ->
                                add(
                                        new Processor(change, each.name()),
                                        factor,
                                        new Hosts(1, host)));
            }
        }
    }

    /** The share that it passes on, divided by that before the change, as a declaration has it. */
    private static Optional<Double> factor(
            ChangedPaths.Processor processor, Observation seen, long interval) {
        return Optional.of(
                        LevelStep.ofShare(
                                FilterRule.passed(seen.before(), processor.earlier()),
                                FilterRule.passed(seen.after(), Set.of(processor.name())),
                                interval,
                                true))
                .filter(step -> step.isMeasured() && step.margin(step.factor()) <= MAX_MARGIN)
                .map(step -> Math.rint(100 * Math.min(step.factor(), MAX_FACTOR)) / 100);
    }

    private void add(Processor processor, double factor, Hosts hosts) {
        if (byFactor.size() < MAX_PROCESSORS || byFactor.containsKey(processor)) {
            byFactor.computeIfAbsent(processor, _ -> new TreeMap<>())
                    .merge(factor, hosts, Hosts::plus);
        }
    }

    void addAll(HostShares other) {
        other.byFactor.forEach(
                (processor, all) -> all.forEach((factor, hosts) -> add(processor, factor, hosts)));
    }

    List<String> notes() {
        return byFactor.entrySet().stream()
                .flatMap(each -> note(each.getKey().name(), each.getValue()).stream())
                .sorted()
                .toList();
    }

    /** The hosts that pass on least come first, because they may have lost data. */
    private static Optional<String> note(ComponentSignal processor, SortedMap<Double, Hosts> all) {
        double median = median(all);
        List<Map.Entry<Double, Hosts>> far =
                all.entrySet().stream().filter(each -> isFar(each.getKey(), median)).toList();
        if (far.isEmpty()) {
            return Optional.empty();
        }
        int unnamed =
                far.stream().mapToInt(each -> each.getValue().count()).sum()
                        - Math.min(far.size(), MAX_NAMED);
        String named =
                far.stream()
                        .limit(MAX_NAMED)
                        .map(each ->
                                Figures.number(each.getKey()) + " on " + each.getValue().first())
                        .collect(Collectors.joining(", "));
        return Optional.of(
                "why hosts differ at %s: its factor for %s is %s on the median host, but %s%s"
                        .formatted(
                                processor.component().id(),
                                processor.signal().text(),
                                Figures.number(median),
                                named,
                                unnamed == 0
                                        ? ""
                                        : ", and far from the median on " + unnamed + " more"));
    }

    private static boolean isFar(double factor, double median) {
        return !Comparison.isAlike(factor, median) && Math.abs(factor - median) >= MIN_DIFFERENCE;
    }

    /** The higher of two middle values, so that of two hosts the one that drops more is named. */
    private static double median(SortedMap<Double, Hosts> all) {
        int below = all.values().stream().mapToInt(Hosts::count).sum() / 2;
        for (Map.Entry<Double, Hosts> each : all.entrySet()) {
            below -= each.getValue().count();
            if (below < 0) {
                return each.getKey();
            }
        }
        return all.lastKey();
    }
}
