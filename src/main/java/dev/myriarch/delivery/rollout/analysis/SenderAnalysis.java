package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Severity;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the data that other fleets cannot deliver against the gateways that they send to. A
 * gateway fails if its change explains the loss; otherwise the rollout pauses. Confined to one
 * round.
 */
final class SenderAnalysis {
    private final RoundInput round;
    private final List<SenderGroup> groups;
    private final Optional<AnalyzedTarget> first;

    /** The wave of the first gateway that each group has failed in this round. */
    private final Map<Subject, Integer> failedWaves = new HashMap<>();

    private SenderAnalysis(
            RoundInput round, List<SenderGroup> groups, Optional<AnalyzedTarget> first) {
        this.round = round;
        this.groups = groups;
        this.first = first;
    }

    /**
     * @param targets those that the round follows
     */
    static SenderAnalysis load(
            RoundInput round, AnalysisSource source, List<AnalyzedTarget> targets) {
        Optional<AnalyzedTarget> first =
                targets.stream()
                        .filter(each -> each.state().startedAt().isPresent() || each.runsChange())
                        .min(Comparator.comparing(AnalyzedTarget::startedAt));
        if (first.isEmpty()) {
            return new SenderAnalysis(round, List.of(), first);
        }
        List<AgentId> changed =
                targets.stream()
                        .filter(each -> each.runsChange() && each.presence().isOnline())
                        .map(AnalyzedTarget::agent)
                        .toList();
        Instant since =
                targets.stream()
                        .filter(each -> each.runsChange() && each.presence().needsFix())
                        .min(Comparator.comparing(AnalyzedTarget::startedAt))
                        .map(each ->
                                changedAt(
                                        each,
                                        source.baselines(List.of(each.agent())).values().stream()
                                                .findAny()))
                        .filter(first.get().startedAt()::isAfter)
                        .orElse(first.get().startedAt());
        List<SenderGroup> groups =
                Findings.byExporter(source.senders(changed, since)).stream()
                        .map(each ->
                                new SenderGroup(
                                        round,
                                        source,
                                        each,
                                        source.routes(each.getFirst(), changed)))
                        .toList();
        return new SenderAnalysis(round, groups, first);
    }

    /** A retry or a fix also answers for the loss that the failed attempt before it started. */
    private static Instant changedAt(AnalyzedTarget target, Optional<FlowBaseline> baseline) {
        return baseline.filter(_ -> target.presence().needsFix())
                .map(each -> each.samples().getLast().to())
                .orElse(target.startedAt());
    }

    /** The judgement of a changed agent, failed if its change makes its senders lose data. */
    Judgement judge(Observation seen, Judgement own) {
        // A gateway whose backend is down pushes back on its senders, changed or not.
        if (groups.isEmpty()
                || round.isWatch()
                || own.result() == CheckResult.FAILED
                || own.symptoms().stream().anyMatch(SenderAnalysis::isBackpressure)) {
            return own;
        }
        AnalyzedTarget target = seen.target();
        List<SenderGroup> harmed =
                groups.stream()
                        .filter(each -> !isAccepted(each))
                        .filter(each -> each.isHarmedBy(target, changedAt(target, seen.baseline())))
                        .toList();
        if (harmed.isEmpty()) {
            return own;
        }
        harmed.forEach(each -> failedWaves.merge(each.subject(), target.wave(), Math::min));
        String text =
                harmed.getFirst().finding(Severity.FAIL, target.wave(), target.startedAt()).text();
        return new Judgement(
                CheckResult.FAILED,
                own.symptoms(),
                own.shown(),
                own.missed(),
                own.doubts(),
                own.isYoung(),
                new FlowSummary.Group(FlowFinding.DATA_REFUSED, 1, own.summary().hosts(), text),
                own.effects());
    }

    private static boolean isBackpressure(Symptom symptom) {
        return symptom.subject().code() == FindingCode.DATA_REFUSED;
    }

    private boolean isAccepted(SenderGroup group) {
        return round.previous().findings().stream()
                .anyMatch(each -> !each.isOpen() && each.subject().equals(group.subject()));
    }

    /** One for each fleet and exporter, once the changed agents are judged. */
    List<CheckFinding> findings() {
        List<CheckFinding> findings = new ArrayList<>();
        for (SenderGroup group : groups) {
            Instant start = first.orElseThrow().startedAt();
            Integer failedWave = failedWaves.get(group.subject());
            if (failedWave != null) {
                findings.add(group.finding(Severity.FAIL, failedWave, start));
            } else if (group.beganSince(start)) {
                Severity severity = round.isWatch() ? Severity.REGRESSION : Severity.PAUSE;
                findings.add(group.finding(severity, first.orElseThrow().wave(), start));
            }
        }
        return findings;
    }

    /** Whether a failure of this round takes the place of a finding that only paused. */
    boolean replaces(CheckFinding finding) {
        return failedWaves.containsKey(finding.subject());
    }
}
