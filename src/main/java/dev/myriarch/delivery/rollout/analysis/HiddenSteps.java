package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which steps the noise of a changed series could hide. A series that could have doubled or
 * halved unnoticed is unproven; a smaller hidden step is a note. Both outlast the round, because an
 * agent's step is measured only shortly after its change. Part of a {@link Tally}; not thread-safe.
 */
final class HiddenSteps {
    private static final int MAX_SERIES = 20;
    private static final int MAX_NOTES = 10;
    private static final int PERCENT_STEP = 5;

    /** Orders the notes about one series by the size of the step that they name. */
    private static final Comparator<String> BY_STEP =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final Map<ComponentSignal, Double> hidden = new HashMap<>();

    /**
     * @param share see {@link ExpectedStep#hiddenStep}
     */
    static boolean isTooNoisy(double share) {
        return share > 1;
    }

    /**
     * Whether the verdict rests on this series. It does not on an unchanged exporter if every
     * changed component before it has counts of its own.
     */
    static boolean judgesChange(ExpectedStep step, Observation seen) {
        List<ChangedPaths.Feed> feeds = seen.scope().paths().exporters().get(step.name());
        if (feeds == null
                || step.factors().isRequired()
                || seen.scope().changes(Set.of(step.name()))) {
            return true;
        }
        return feeds.stream()
                .filter(each -> !each.isConverted())
                .flatMap(each -> each.members().stream())
                .anyMatch(each -> lacksOwnCounts(each, seen));
    }

    private static boolean lacksOwnCounts(ComponentSignal member, Observation seen) {
        boolean mayLoseItems =
                (member.component().kind() == FlowComponentKind.CONNECTOR
                                && !Topology.type(member.component().id()).equals("forward"))
                        || seen.scope().paths().processors().stream()
                                .anyMatch(
                                        each -> each.name().equals(member) && each.mayLoseItems());
        return mayLoseItems && !seen.after().hasTraffic(Set.of(member));
    }

    void add(ComponentSignal series, double share) {
        if (hidden.size() < MAX_SERIES || hidden.containsKey(series)) {
            hidden.merge(series, share, Math::max);
        }
    }

    void addAll(HiddenSteps other) {
        other.hidden.forEach(this::add);
    }

    /**
     * An earlier doubt outlasts a finding about its series, which can end without new evidence.
     *
     * @param tooNoisy the series that are too noisy on enough agents in this round
     */
    static List<TrialHosts.Unproven> unproven(
            RoundInput round, List<ComponentSignal> tooNoisy, List<CheckFinding> findings) {
        Set<String> withFinding = withFinding(findings);
        return Stream.concat(
                        round.previous().doubts().stream()
                                .filter(Analysis.Doubt::isNoise)
                                .flatMap(each -> each.part().stream()),
                        tooNoisy.stream()
                                .map(HiddenSteps::name)
                                .filter(each -> !withFinding.contains(each))
                                .sorted())
                .distinct()
                .limit(MAX_NOTES)
                .map(each ->
                        new TrialHosts.Unproven(
                                each,
                                each
                                        + ": the volume varies too much to detect a rise or fall within the policy's limits",
                                round.rules().pausesIfInconclusive(),
                                Analysis.Doubt.Cause.NOISE))
                .toList();
    }

    /**
     * One note for each series that is not unproven, about its noisiest host.
     *
     * @param earlier the last round's notes, which cover the hosts of earlier waves. The analysis
     *     stores them only as text, so they are merged by the wording of {@link #note}
     */
    List<String> notes(
            List<String> earlier, List<CheckFinding> findings, List<TrialHosts.Unproven> unproven) {
        List<String> all = new ArrayList<>(earlier);
        hidden.forEach((series, share) -> all.add(note(series, share)));
        Map<String, String> bySeries = new TreeMap<>();
        all.stream()
                .filter(each -> each.contains(Analysis.TOO_NOISY))
                .forEach(each ->
                        bySeries.merge(
                                each.substring(0, each.lastIndexOf(Analysis.TOO_NOISY)),
                                each,
                                BinaryOperator.maxBy(BY_STEP)));
        bySeries.keySet().removeAll(withFinding(findings));
        unproven.forEach(each -> bySeries.remove(each.part()));
        return bySeries.values().stream().limit(MAX_NOTES).toList();
    }

    /** The series whose step the noise has not hidden. */
    private static Set<String> withFinding(List<CheckFinding> findings) {
        return findings.stream()
                .filter(CheckFinding::isOpen)
                .map(CheckFinding::subject)
                .filter(each ->
                        each.code().isEffect()
                                && each.component().isPresent()
                                && each.signal().isPresent())
                .map(each ->
                        name(
                                new ComponentSignal(
                                        each.component().orElseThrow(),
                                        each.signal().orElseThrow())))
                .collect(Collectors.toSet());
    }

    private static String name(ComponentSignal series) {
        return "the %s of the %s %s"
                .formatted(
                        series.signal().text(),
                        series.component().kind().text(),
                        series.component().id());
    }

    private static String note(ComponentSignal series, double share) {
        return name(series)
                + Analysis.TOO_NOISY
                + (isTooNoisy(share)
                        ? "on a few hosts of a wave; the others were judged"
                        : "below %d %% on at least one host"
                                .formatted(
                                        PERCENT_STEP
                                                * (int) Math.ceil(100 * share / PERCENT_STEP)));
    }
}
