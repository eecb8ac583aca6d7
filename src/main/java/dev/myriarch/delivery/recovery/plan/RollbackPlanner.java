package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.controller.OwnCommits;
import dev.myriarch.delivery.rollout.controller.RollbackScope;
import dev.myriarch.delivery.rollout.controller.RollbackTargets;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Plans the rollback of a rollout, in which each agent returns to what it had before. Thread-safe.
 */
public record RollbackPlanner(
        ActionPlanner planner, RolloutCommits links, RollbackTargets targets) {
    /**
     * @param isOver ends the comparison of a large fleet
     */
    public ActionPlan plan(Snapshot active, Rollout rollout, BooleanSupplier isOver) {
        return planner.plan(
                active,
                rollout.change().kind() == RolloutKind.CONFIG && !rollout.isRestart()
                        ? ofConfiguration(active, rollout, targets.scope(active, rollout), isOver)
                        : ofOtherKind(rollout));
    }

    private ActionTarget ofOtherKind(Rollout rollout) {
        long due =
                planner.context().rollouts().outcomes(rollout.id()).stream()
                        .filter(each -> RollbackRules.isDue(each) || RollbackRules.isLost(each))
                        .count();
        List<FleetCommit> own =
                OwnCommits.read(planner.history(), links, List.of(rollout)).of(rollout.id());
        return new ActionTarget(
                rollout.change().fleet(),
                Optional.empty(),
                new CommitDelta(own.reversed(), List.of(), List.of(), true),
                diff(rollout, (int) due, List.of(), RollbackScope.NONE),
                List.of(),
                List.of(),
                List.of());
    }

    private ActionTarget ofConfiguration(
            Snapshot active, Rollout rollout, RollbackScope scope, BooleanSupplier isOver) {
        List<RolloutTarget> due = scope.hosts().stream().map(RollbackScope.Host::target).toList();
        String fleet = rollout.change().fleet();
        Set<AgentId> kept = planner.context().store().keptAfterRestore(fleet);
        List<RolloutTarget> returning =
                due.stream()
                        .filter(each ->
                                !each.refs().from().isEmpty() && !kept.contains(each.agent()))
                        .toList();
        boolean skipsAll = returning.isEmpty() && !due.isEmpty();
        Optional<String> previous = RolloutPurpose.previousRevision(rollout).filter(_ -> !skipsAll);
        AssignmentHistory history = planner.context().revisions().before(active);
        Optional<FleetSource> source =
                previous.flatMap(each -> history.source(each, history.of(fleet).nameIn(each)));
        // After a replaced or aborted rollout, agents had something else than the last good
        // revision.
        Optional<String> keptChange =
                rollout.notes().plan().keptText().filter(_ -> scope.keepsRevision());
        Optional<String> to =
                previous.filter(_ ->
                        keptChange.isEmpty()
                                && source.filter(each -> renders(each, fleet, returning, isOver))
                                        .isPresent());
        List<String> warnings = new ArrayList<>(masking(scope));
        keptChange.ifPresent(warnings::add);
        scope.holdText().ifPresent(warnings::add);
        if (returning.size() < due.size()) {
            warnings.add(
                    Plural.of(due.size() - returning.size(), "agent")
                            + " had no earlier configuration to return to");
        }
        String from = rollout.change().to();
        return new ActionTarget(
                fleet,
                to,
                to.map(each ->
                                planner.commits(active, fleet, ActionPlanner.CONFIG, from, each)
                                        .from(from)
                                        .to(each))
                        .orElse(
                                skipsAll
                                        ? new CommitDelta(List.of(), List.of(), List.of(), true)
                                        : CommitDelta.UNKNOWN),
                diff(rollout, returning.size(), changes(scope, returning), scope),
                source.flatMap(each -> active.fleet(fleet).map(now -> each.unenforced(active, now)))
                        .orElse(List.of()),
                List.of(),
                warnings);
    }

    /** Whether the source renders what these targets return to; false after the timeout. */
    private boolean renders(
            FleetSource source, String fleet, List<RolloutTarget> targets, BooleanSupplier isOver) {
        FleetRenderer renderer = planner.context().renderer();
        Map<AgentId, String> earlier =
                targets.stream()
                        .collect(
                                Collectors.toMap(RolloutTarget::agent, each -> each.refs().from()));
        return renderer.members(fleet)
                .filter(agent -> earlier.containsKey(agent.id()))
                .allMatch(agent ->
                        !isOver.getAsBoolean()
                                && renderer.hash(source, agent)
                                        .filter(hash -> hash.hex().equals(earlier.get(agent.id())))
                                        .isPresent());
    }

    /** Both groups of hosts that the plan's loss of masking is about. */
    private static List<String> masking(RollbackScope scope) {
        List<String> texts = new ArrayList<>();
        RollbackNotes.Hosts unmasked = scope.with(RollbackScope.Masking.LOST);
        if (!unmasked.isEmpty()) {
            texts.add(
                    "the rollback removes masking from %s in any case, because the change has failed or not yet succeeded there"
                            .formatted(unmasked.text()));
        }
        RollbackNotes.Hosts masked = scope.with(RollbackScope.Masking.NEEDS_CONSENT);
        if (!masked.isEmpty()) {
            texts.add(
                    "the change has succeeded on %s, which would lose masking; without your consent (--allow-unmasked in a script), it stays there"
                            .formatted(masked.text()));
        }
        return texts;
    }

    /** A target that has not started still has the configuration of a replaced rollout. */
    private static List<RolloutStore.RefChange> changes(
            RollbackScope scope, List<RolloutTarget> targets) {
        Map<AgentId, String> desired =
                scope.hosts().stream()
                        .filter(each ->
                                each.target().state().startedAt().isEmpty()
                                        && !each.offered().isEmpty())
                        .collect(
                                Collectors.toMap(
                                        each -> each.target().agent(),
                                        RollbackScope.Host::offered));
        Map<RolloutTarget.Refs, List<RolloutTarget>> groups =
                targets.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each ->
                                                new RolloutTarget.Refs(
                                                        desired.getOrDefault(
                                                                each.agent(), each.refs().to()),
                                                        each.refs().from()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return groups.entrySet().stream()
                .map(each ->
                        new RolloutStore.RefChange(
                                each.getKey(),
                                each.getValue().size(),
                                each.getValue().getFirst().agent()))
                .sorted(Comparator.comparingInt(RolloutStore.RefChange::agents).reversed())
                .toList();
    }

    private FleetDiff diff(
            Rollout rollout,
            int changed,
            List<RolloutStore.RefChange> changes,
            RollbackScope scope) {
        Map<ConfigHash, FleetDiff.Config> configs = new HashMap<>();
        scope.configs()
                .forEach((hash, config) ->
                        configs.put(hash, new FleetDiff.Config(config.body(), config.steps())));
        MaskingComparer comparer = planner.context().requested().masking();
        Set<MaskingDiff> masking = new HashSet<>();
        for (RolloutStore.RefChange each : changes) {
            var had = new ConfigHash(each.refs().from());
            var next = new ConfigHash(each.refs().to());
            masking.add(
                    Optional.ofNullable(scope.configs().get(next))
                            .map(config -> comparer.between(had, config))
                            .orElseGet(() -> comparer.between(had, next)));
        }
        return new FleetDiff(
                rollout.counts().total()
                        + (int) scope.hosts().stream().filter(RollbackScope.Host::isAdded).count(),
                true,
                changed,
                0,
                0,
                true,
                0,
                "",
                changes.stream().limit(FleetDiff.MAX_GROUPS).toList(),
                configs,
                MaskingDiff.merged(masking));
    }
}
