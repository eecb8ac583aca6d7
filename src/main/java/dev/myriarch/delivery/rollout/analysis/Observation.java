package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One changed agent in one round: its reports before and after the change. Confined to the round.
 *
 * @param history everything that it has reported with the change, across restarts
 * @param after what its current collector process has reported
 */
record Observation(
        AnalyzedTarget target,
        ChangeScope scope,
        Optional<FlowBaseline> baseline,
        AgentSeries before,
        List<FlowSample> history,
        AgentSeries after,
        Map<ComponentRef, ComponentError> errors,
        List<CollectorLogEntry> logs,
        Expectations expectations) {

    /** A report is stored about a second after it arrives. */
    static final Duration STORE_DELAY = Duration.ofSeconds(2);

    static Observation of(
            AnalyzedTarget target,
            ChangeScope scope,
            Optional<FlowBaseline> baseline,
            Optional<AgentFlow> flow,
            List<CollectorLogEntry> logs) {
        List<FlowSample> history = flow.map(each -> withChange(target, each)).orElse(List.of());
        AgentSeries before =
                baseline.map(each -> new AgentSeries(each.samples())).orElse(AgentSeries.NONE);
        return new Observation(
                target,
                scope.withReported(before),
                baseline,
                before,
                history,
                new AgentSeries(FlowHistory.lastProcess(history)),
                flow.map(AgentFlow::errors).orElse(Map.of()),
                logs,
                Expectations.NONE);
    }

    Observation expecting(Expectations declared) {
        return new Observation(
                target, scope, baseline, before, history, after, errors, logs, declared);
    }

    /** The old process reports once more when it stops, and that report does not count. */
    static List<FlowSample> withChange(AnalyzedTarget target, AgentFlow flow) {
        return flow.samples().stream()
                .filter(each ->
                        !each.processStart().isBefore(target.startedAt())
                                || !each.from().isBefore(target.verifiedAt()))
                .toList();
    }

    Observation against(FlowBaseline other, ChangeScope since) {
        var earlier = new AgentSeries(other.samples());
        return new Observation(
                target,
                since.withReported(earlier),
                Optional.of(other),
                earlier,
                history,
                after,
                errors,
                logs,
                expectations);
    }

    /**
     * The clause to end a finding with in place of a matching declaration, if no entry can apply.
     * An entry belongs to a difference between two configurations.
     */
    Optional<String> whyUndeclarable() {
        return scope.kind() == ChangeScope.Kind.FIRST && target.configs().from().isEmpty()
                ? Optional.of(
                        "declarations do not apply to a host whose previous configuration failed or is unknown")
                : Optional.empty();
    }

    boolean isFirstJudgement() {
        return target.status() == TargetStatus.VERIFYING;
    }

    /**
     * Whether the agent has passed, or a component has kept up in its first two reports with items,
     * before this time. Those reports are merged with later ones, so a pause for that component's
     * problem counts as their record.
     */
    boolean hasWorked(ComponentSignal key, Instant until, RoundInput round) {
        double inFlight = after.inFlight(Set.of(key));
        List<FlowSample> clean =
                after.samplesWithTraffic(key).stream()
                        .takeWhile(each ->
                                !each.to().isAfter(until)
                                        && keepsUp(each.figures().of(key), inFlight))
                        .toList();
        return !isFirstJudgement()
                || new AgentSeries(clean).series(SeriesKey.CPU).covers(round.millis(2))
                || round.previous().findings().stream()
                        .filter(each -> each.severity() == CheckFinding.Severity.PAUSE)
                        .filter(each -> each.subject().code().isLoss())
                        .filter(each ->
                                each.subject().component().equals(Optional.of(key.component())))
                        .anyMatch(each -> each.extent().affected().contains(target.agent()));
    }

    private static boolean keepsUp(ComponentFigures figures, double inFlight) {
        return DroppingRule.heldShare(figures) == 0 && AgentSeries.backlog(figures) <= inFlight;
    }

    /** Its last report with the change, or else when it confirmed the change. */
    Instant heardAt() {
        return history.isEmpty() ? target.verifiedAt() : history.getLast().to();
    }

    /** Whether it has reported with the change in the last two intervals. */
    boolean isCurrent(RoundInput round) {
        return !history.isEmpty()
                && !round.now()
                        .isAfter(history.getLast().to().plus(round.intervals(2)).plus(STORE_DELAY));
    }

    /** Whether its current process has reported for this long. */
    boolean covers(long millis) {
        return !after.isEmpty() && after.series(SeriesKey.CPU).covers(millis);
    }

    /** The latest error of a component since the change, in short; may be empty. */
    String error(ComponentRef component) {
        // A receiver refuses data because of what follows it, so that error is the next best.
        Stream<ComponentError> downstream =
                errors.entrySet().stream()
                        .filter(each ->
                                component.kind() == FlowComponentKind.RECEIVER
                                        && each.getKey().kind() == FlowComponentKind.PROCESSOR)
                        .map(Map.Entry::getValue)
                        .sorted(Comparator.comparing(ComponentError::at).reversed());
        return Stream.concat(Stream.ofNullable(errors.get(component)), downstream)
                .filter(each -> !each.at().isBefore(target.startedAt()))
                .findFirst()
                .map(each -> ErrorCause.of(each.message()))
                .orElse("");
    }
}
