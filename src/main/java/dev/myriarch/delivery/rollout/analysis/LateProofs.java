package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.platform.domain.AgentId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What agents show of a change after its rollout has completed with unproven parts. It counts for a
 * soak, and leaves the rollout's verdict as it is. Confined to one round.
 */
final class LateProofs {
    private static final int MAX_REPLACED = 200;

    private final RoundInput input;
    private final AnalysisSource source;
    private final DistinctChanges changes;
    private final List<AnalyzedTarget> targets;
    private final Set<String> proven;

    /** Neither the fleet nor an agent had a configuration, so there is no traffic to preserve. */
    private final boolean isFirstConfiguration;

    LateProofs(
            RoundInput input,
            AnalysisSource source,
            DistinctChanges changes,
            List<AnalyzedTarget> targets) {
        this.input = input;
        this.source = source;
        this.changes = changes;
        this.targets = targets;
        isFirstConfiguration =
                !source.replacesRevision()
                        && targets.stream().allMatch(each -> each.configs().from().isEmpty());
        proven = new HashSet<>(input.previous().proven());
    }

    void add(String change, Observation seen, Judgement judgement) {
        judgement.shown().forEach(part -> proven.add(TrialHosts.key(change, part)));
        if (isFirstConfiguration && seen.baseline().isEmpty() && judgement.symptoms().isEmpty()) {
            addDelivered(change, seen.scope(), seen.after());
        }
    }

    /** See {@link RoundResult#shown}. */
    Map<String, Boolean> result(Map<Configs, Expectations> declared) {
        if (input.previous().doubts().isEmpty()) {
            return Map.of();
        }
        List<AnalyzedTarget> succeeded =
                targets.stream().filter(each -> each.status() == TargetStatus.SUCCEEDED).toList();
        addReplaced(
                succeeded.stream()
                        .filter(each -> each.presence().isReplaced() && lacksProof(each))
                        .limit(MAX_REPLACED)
                        .toList(),
                declared);
        Set<String> lacking = new HashSet<>();
        Set<String> shown = new HashSet<>();
        for (AnalyzedTarget target : succeeded) {
            DistinctChanges.Distinct change = changes.of(target.configs());
            for (Part part : change.scope().parts()) {
                boolean isProven = proven.contains(TrialHosts.key(change.key(), part.name()));
                (isProven ? shown : lacking).add(part.name());
            }
        }
        Map<String, Boolean> result = new HashMap<>();
        shown.forEach(part -> result.put(part, !lacking.contains(part)));
        return Collections.unmodifiableMap(result);
    }

    private boolean lacksProof(AnalyzedTarget target) {
        DistinctChanges.Distinct change = changes.of(target.configs());
        return change.scope().parts().stream()
                .anyMatch(part -> !proven.contains(TrialHosts.key(change.key(), part.name())));
    }

    /**
     * A later rollout compares these agents with reports that already had this change, so only this
     * rollout's baselines can prove it.
     */
    private void addReplaced(List<AnalyzedTarget> replaced, Map<Configs, Expectations> declared) {
        if (replaced.isEmpty()) {
            return;
        }
        List<AgentId> agents =
                source.members(replaced.stream().map(AnalyzedTarget::agent).toList());
        Map<AgentId, AgentFlow> flows = source.flows(agents);
        Map<AgentId, FlowBaseline> baselines = source.baselines(agents);
        Map<AgentId, List<CollectorLogEntry>> logs = source.logs(agents, input.logsSince());
        for (AnalyzedTarget target : replaced) {
            DistinctChanges.Distinct change = changes.of(target.configs());
            Observation seen =
                    Observation.of(
                                    target,
                                    change.scope(),
                                    Optional.ofNullable(baselines.get(target.agent())),
                                    Optional.ofNullable(flows.get(target.agent()))
                                            .filter(each -> each.dropping().isEmpty()),
                                    logs.getOrDefault(target.agent(), List.of()))
                            .expecting(declared.getOrDefault(target.configs(), Expectations.NONE));
            if (isFirstConfiguration && seen.baseline().isEmpty()) {
                addDelivered(change.key(), change.scope(), seen.after());
            } else if (seen.covers(input.millis(Judge.EVIDENCE))) {
                addJudged(change.key(), seen);
            }
        }
    }

    /** A symptom may come from the later change, so it raises no finding. */
    private void addJudged(String change, Observation seen) {
        var noControl =
                new ControlGroup(
                        () -> new ControlGroup.Members(List.of(), List.of(), List.of()),
                        input.intervals(1));
        Judgement judgement =
                new Judge(input, noControl, new OutageExcuses(Map::of)).judge(seen, _ -> false);
        for (Part part : seen.scope().parts()) {
            if (judgement.shown().contains(part.name())
                    && judgement.symptoms().stream().noneMatch(each -> isFaultOf(part, each))) {
                proven.add(TrialHosts.key(change, part.name()));
            }
        }
    }

    /** A part lists only its receivers and exporters, so any other component may belong to it. */
    private static boolean isFaultOf(Part part, Symptom symptom) {
        if (!symptom.isCertain() || symptom.subject().component().isEmpty()) {
            return false;
        }
        FlowComponentKind kind = symptom.subject().component().get().kind();
        return (kind != FlowComponentKind.RECEIVER && kind != FlowComponentKind.EXPORTER)
                || part.equals(Part.ANY)
                || symptom.isAbout(part.exporters())
                || symptom.isAbout(part.receivers());
    }

    private void addDelivered(String change, ChangeScope scope, AgentSeries after) {
        scope.parts().stream()
                .filter(part -> scope.isShown(part, after))
                .forEach(part -> proven.add(TrialHosts.key(change, part.name())));
    }
}
