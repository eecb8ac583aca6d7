package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.Comparator;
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

    /** Two factors are alike below this {@link LevelStep#distance}. */
    private static final double FAR = LevelStep.distance(Comparison.ALIKE, 1);

    private final Map<Processor, SortedMap<Share, Hosts>> byShare = new LinkedHashMap<>();

    /** Hosts with distinct changes are meant to differ. */
    private record Processor(String change, ComponentSignal name) {}

    /**
     * One host's factor and its noise.
     *
     * @param margin see {@link LevelStep#margin}; in twentieths and at most 2, the largest distance
     */
    private record Share(double factor, double margin) {
        static final Comparator<Share> LOWEST_FIRST =
                Comparator.comparingDouble(Share::factor).thenComparingDouble(Share::margin);

        static Share of(LevelStep step) {
            return new Share(
                    Math.rint(100 * Math.min(step.factor(), MAX_FACTOR)) / 100,
                    Math.rint(20 * Math.min(step.margin(step.factor()), 2)) / 20);
        }

        /** Whether its reports show that it differs, and do not show that it is still alike. */
        boolean mayBeFarFrom(double median) {
            double distance = LevelStep.distance(factor, median);
            return Math.abs(factor - median) >= MIN_DIFFERENCE
                    && distance > margin
                    && distance + margin >= FAR;
        }
    }

    /** The hosts with one share; {@code first} is the lowest of their names. */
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
                share(each, seen, interval)
                        .ifPresent(share ->
                                add(new Processor(change, each.name()), share, new Hosts(1, host)));
            }
        }
    }

    /** The share that it passes on, divided by that before the change, as a declaration has it. */
    private static Optional<Share> share(
            ChangedPaths.Processor processor, Observation seen, long interval) {
        return Optional.of(
                        LevelStep.ofShare(
                                FilterRule.passed(seen.before(), processor.earlier()),
                                FilterRule.passed(seen.after(), Set.of(processor.name())),
                                interval,
                                true))
                .filter(LevelStep::isMeasured)
                .map(Share::of);
    }

    private void add(Processor processor, Share share, Hosts hosts) {
        if (byShare.size() < MAX_PROCESSORS || byShare.containsKey(processor)) {
            byShare.computeIfAbsent(processor, _ -> new TreeMap<>(Share.LOWEST_FIRST))
                    .merge(share, hosts, Hosts::plus);
        }
    }

    void addAll(HostShares other) {
        other.byShare.forEach(
                (processor, all) -> all.forEach((share, hosts) -> add(processor, share, hosts)));
    }

    List<String> notes() {
        return byShare.entrySet().stream()
                .flatMap(each -> note(each.getKey().name(), each.getValue()).stream())
                .sorted()
                .toList();
    }

    /** The hosts that pass on least come first, because they may have lost data. */
    private static Optional<String> note(ComponentSignal processor, SortedMap<Share, Hosts> all) {
        double median = median(all);
        List<Map.Entry<Share, Hosts>> far =
                all.entrySet().stream().filter(each -> each.getKey().mayBeFarFrom(median)).toList();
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
                                Figures.number(each.getKey().factor())
                                        + " on "
                                        + each.getValue().first())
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

    /** The higher of two middle values, so that of two hosts the one that drops more is named. */
    private static double median(SortedMap<Share, Hosts> all) {
        int below = all.values().stream().mapToInt(Hosts::count).sum() / 2;
        for (Map.Entry<Share, Hosts> each : all.entrySet()) {
            below -= each.getValue().count();
            if (below < 0) {
                return each.getKey().factor();
            }
        }
        return all.lastKey().factor();
    }
}
