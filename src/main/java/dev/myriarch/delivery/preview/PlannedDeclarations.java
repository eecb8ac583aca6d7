package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.controller.DeclarationHistory;
import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.ExpectationRules;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a revision should still declare, by the rules that its rollouts would apply.
 *
 * @param warnings about its new declarations
 */
public record PlannedDeclarations(
        List<ChangeDraft> drafts,
        List<DeclarationPlanner.Subject> missingFactors,
        List<Issue> warnings) {
    public static final PlannedDeclarations NONE =
            new PlannedDeclarations(List.of(), List.of(), List.of());

    /** For each fleet, because a template can give each host a configuration of its own. */
    private static final int MAX_CHANGES = 20;

    public static PlannedDeclarations of(
            DeclarationHistory.Sources sources,
            Snapshot active,
            Snapshot candidate,
            Preview preview) {
        var planner = new DeclarationPlanner();
        Set<String> partlyChecked = new HashSet<>();
        Map<String, List<RefChange>> changes =
                changes(sources.rollouts(), active, candidate, preview);
        changes.keySet()
                .removeIf(
                        fleet -> !isAnalyzed(candidate, fleet) && !mayLoseMasking(preview, fleet));
        changes.forEach((fleet, all) -> {
            if (all.size() > MAX_CHANGES) {
                partlyChecked.add(fleet);
            }
            var history = new DeclarationHistory(sources, active, fleet, _ -> true);
            Map<AgentId, RefChange> examples =
                    all.stream()
                            .filter(each ->
                                    !each.refs().from().isEmpty() && !each.refs().to().isEmpty())
                            .limit(MAX_CHANGES)
                            .collect(
                                    Collectors.toMap(
                                            RefChange::example, each -> each, (first, _) -> first));
            for (Agent agent : sources.agents().findBriefly(List.copyOf(examples.keySet()))) {
                RolloutTarget.Refs refs = Objects.requireNonNull(examples.get(agent.id())).refs();
                ConfigChange change =
                        ConfigChange.of(
                                refs.from(),
                                refs.to(),
                                new PlannedConfigs(
                                        preview.texts(), preview.steps(), sources.rendered()));
                if (change.isReadable()) {
                    Expectations expected =
                            ExpectationRules.of(
                                    change,
                                    candidate.declarations(fleet),
                                    history.renderedFor(agent),
                                    history.upstreamFor(agent),
                                    false);
                    if (isAnalyzed(candidate, fleet)) {
                        planner.add(
                                fleet,
                                change,
                                expected,
                                new Lazy<>(() -> history.undo(change, agent)));
                    } else {
                        planner.addMasking(fleet, change, expected);
                    }
                } else {
                    partlyChecked.add(fleet);
                }
            }
        });
        return new PlannedDeclarations(
                planner.drafts(candidate, Set.of()),
                planner.missingFactors(),
                warnings(planner, active, candidate, partlyChecked));
    }

    /** With those of an unfinished rollout whose declarations the revision may correct. */
    private static Map<String, List<RefChange>> changes(
            RolloutStore rollouts, Snapshot active, Snapshot candidate, Preview preview) {
        Map<String, List<RefChange>> changes = new TreeMap<>();
        preview.fleets().stream()
                .filter(each -> !each.changes().isEmpty())
                .forEach(each -> changes.put(each.name(), each.changes()));
        for (Rollout live : rollouts.live()) {
            String fleet = live.change().fleet();
            if (!live.keepsConfiguration()
                    && !Declaration.without(
                                    candidate.declarations(fleet), active.declarations(fleet))
                            .isEmpty()) {
                changes.computeIfAbsent(
                        fleet, _ -> rollouts.changes(live.id(), MAX_CHANGES + 1, 0).items());
            }
        }
        return changes;
    }

    /** Also true for a fleet that has only an unfinished rollout. */
    private static boolean mayLoseMasking(Preview preview, String fleet) {
        return preview.fleets().stream()
                .filter(each -> each.name().equals(fleet) && !each.changes().isEmpty())
                .allMatch(each -> new MaskingDiff(each.pipelines().masking()).loses());
    }

    private static boolean isAnalyzed(Snapshot candidate, String fleet) {
        return candidate.fleet(fleet).flatMap(Fleet::selfTelemetry).isPresent();
    }

    private static List<Issue> warnings(
            DeclarationPlanner planner,
            Snapshot active,
            Snapshot candidate,
            Set<String> partlyChecked) {
        Map<String, List<DeclaredEffect>> known =
                active.changes().stream()
                        .collect(Collectors.toMap(ChangeObject::name, ChangeObject::effects));
        Issues issues = new Issues();
        for (ChangeObject change : candidate.changes()) {
            boolean isAnalyzed =
                    change.fleets().stream().anyMatch(fleet -> isAnalyzed(candidate, fleet));
            String limit =
                    Collections.disjoint(change.fleets(), partlyChecked)
                            ? ""
                            : " (only the most common changes were checked)";
            for (Declaration each : change.declarations()) {
                if (!known.getOrDefault(change.name(), List.of()).contains(each.effect())) {
                    planner.objection(each)
                            .ifPresent(text ->
                                    issues.warning(
                                            IssueCode.DECLARATION_UNMATCHED,
                                            change.origin(change.effects().indexOf(each.effect())),
                                            isAnalyzed
                                                    ? text + limit
                                                    : "nothing checks this entry, because none of its fleets has selfTelemetry"));
                }
            }
        }
        return issues.sorted();
    }
}
