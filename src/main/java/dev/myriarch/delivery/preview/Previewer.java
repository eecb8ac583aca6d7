package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.preview.DryRunResults.Members;
import dev.myriarch.delivery.preview.Preview.FleetChange;
import dev.myriarch.delivery.preview.Preview.VersionChange;
import dev.myriarch.delivery.promotion.controller.PromotionForecast;
import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.HoldGuard;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.InventoryScan;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.InventoryCoverageCheck;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.MassRemoval;
import dev.myriarch.fleet.gitops.validate.BuildComponentCheck;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Predicts what a revision would do: it assigns agents, plans rollouts and estimates their ends
 * with the same code as for the active revision, but stores nothing. Thread-safe.
 */
public final class Previewer {
    private final Supplier<Optional<Snapshot>> active;
    private final AssignmentDryRun dryRun;
    private final Rollouts rollouts;
    private final PromotionForecast promotions;
    private final Supplier<UUID> newId;
    private final InstantSource clock;

    /**
     * @param timezone of agents and policies without one
     */
    public record Rollouts(
            RolloutViews views,
            RolloutStore store,
            RenderedConfigs rendered,
            Canaries canaries,
            Supplier<RolloutView.Surroundings> surroundings,
            String timezone) {}

    /**
     * @param active the snapshot that rules now
     */
    public Previewer(
            Supplier<Optional<Snapshot>> active,
            AssignmentDryRun dryRun,
            PromotionForecast promotions,
            Rollouts rollouts,
            Supplier<UUID> newId,
            InstantSource clock) {
        this.active = active;
        this.dryRun = dryRun;
        this.promotions = promotions;
        this.rollouts = rollouts;
        this.newId = newId;
        this.clock = clock;
    }

    /**
     * @param builds the component list of a fleet's target version
     */
    public Preview of(
            Snapshot candidate, Function<Fleet, Optional<BuildComponentCheck.Build>> builds) {
        Optional<Snapshot> now = active.get();
        if (now.isEmpty() || !candidate.hasUpstreams()) {
            return of(candidate, builds, Map.of(), (_, _) -> false);
        }
        Map<String, PromotedRevision> shown = new HashMap<>();
        Map<String, PromotionOrder.Wait> waits = new HashMap<>();
        Map<String, PromotionForecast.Outcome> outcomes =
                promotions.of(now.get(), candidate, dryRun.earlierNames(now.get(), candidate));
        outcomes.forEach((fleet, outcome) -> {
            shown.put(fleet, outcome.shown());
            waits.put(fleet, outcome.waits());
        });
        return of(
                candidate.withPromoted(shown),
                builds,
                waits,
                (fleet, revision) ->
                        outcomes.containsKey(fleet)
                                && outcomes.get(fleet).isWithdrawn().test(revision));
    }

    private Preview of(
            Snapshot candidate,
            Function<Fleet, Optional<BuildComponentCheck.Build>> builds,
            Map<String, PromotionOrder.Wait> waits,
            BiPredicate<String, String> isWithdrawn) {
        Snapshot declared = candidate.declared();
        BuildComponentCheck components = new BuildComponentCheck(declared, builds);
        Set<Group> checked = new HashSet<>();
        Optional<Snapshot> now = active.get();
        DryRunResults results =
                new DryRunResults(
                        now,
                        candidate,
                        (agent, change) ->
                                now.isPresent() && dryRun.isLeftToRevert(now.get(), agent, change));
        InventoryCoverageCheck inventory = InventoryScan.check(candidate);
        List<AssignmentDryRun.PinOutcome> pins =
                dryRun.run(
                        candidate,
                        isWithdrawn,
                        (agent, decision) -> {
                            results.onDecision(agent, decision);
                            if (now.isPresent()
                                    && dryRun.replacesKeptConfig(now.get(), candidate, agent)) {
                                results.addDue(agent, decision.change());
                            }
                            InventoryScan.add(inventory, agent);
                            decision.change()
                                    .fleet()
                                    .filter(fleet ->
                                            agent.kind() == AgentKind.COLLECTOR
                                                    && components.wants(fleet))
                                    .filter(fleet ->
                                            checked.add(
                                                    new Group(fleet, decision.change().assigned())))
                                    .flatMap(declared::fleet)
                                    .ifPresent(fleet ->
                                            components.add(
                                                    fleet,
                                                    AssignmentDryRun.context(candidate, agent)));
                        });
        HoldGuard holds =
                HoldGuard.of(dryRun.holds().with(results.texts()), rollouts.store(), candidate);
        List<FleetChange> fleets = new ArrayList<>();
        results.fleets()
                .forEach((name, members) ->
                        candidate
                                .fleet(name)
                                .flatMap(fleet -> change(holds, fleet, members, results, pins))
                                .ifPresent(fleets::add));
        return new Preview(
                MassRemoval.objection(active.get(), candidate, _ -> results.moves())
                        .map(Issue::message),
                removed(candidate),
                results.agents(),
                results.losses(),
                AgentMoves.of(active.get(), candidate, results.moves().departures()),
                fleets,
                results.texts(),
                results.steps(),
                stages(candidate, fleets, results.fleets().keySet(), waits),
                pins,
                inventory.result(),
                components.finish(),
                HostVersionChange.between(active.get(), candidate),
                new RolloutNotices(rollouts, dryRun.holds(), candidate, fleets, clock.instant())
                        .all());
    }

    private List<PromotionOrder.Step> stages(
            Snapshot candidate,
            List<FleetChange> fleets,
            Set<String> withAgents,
            Map<String, PromotionOrder.Wait> waits) {
        Set<String> changed = new HashSet<>();
        fleets.forEach(fleet -> changed.add(fleet.name()));
        HostVersionChange.between(active.get(), candidate)
                .forEach(change -> changed.add(change.fleet()));
        return PromotionOrder.of(
                candidate,
                changed,
                fleet -> waits.getOrDefault(fleet.name(), PromotionOrder.Wait.NONE),
                name -> !withAgents.contains(name));
    }

    /** Agents with the same configuration, of which one is enough. */
    private record Group(String fleet, Optional<ConfigHash> config) {}

    private List<String> removed(Snapshot candidate) {
        Set<String> gone = new TreeSet<>(active.get().map(Previewer::keys).orElse(Set.of()));
        gone.removeAll(keys(candidate));
        return List.copyOf(gone);
    }

    private static Set<String> keys(Snapshot snapshot) {
        return snapshot.objects().stream()
                .map(object -> object.meta())
                .filter(meta -> meta.kind() != ObjectKind.SAMPLE_AGENT)
                .map(meta -> meta.key())
                .collect(Collectors.toSet());
    }

    /** Empty when nothing changes in the fleet. */
    private Optional<FleetChange> change(
            HoldGuard holds,
            Fleet fleet,
            Members members,
            DryRunResults results,
            List<AssignmentDryRun.PinOutcome> pins) {
        boolean waitsForPin =
                pins.stream()
                        .anyMatch(each -> each.waiting().containsAll(members.touched().keySet()));
        FleetRollout rollout =
                members.touched().isEmpty()
                        ? new FleetRollout(List.of(), 0, Optional.empty())
                        : rollout(holds, fleet, members, results.texts());
        Optional<VersionChange> version =
                members.version()
                        .map(to ->
                                new VersionChange(
                                        to, members.outdated(), fleet.updates().executor().text()));
        return rollout.changes().isEmpty() && version.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new FleetChange(
                                fleet.name(),
                                members.agents(),
                                rollout.atOnce(),
                                rollout.changes(),
                                results.newReferences(rollout.changes(), rollouts.rendered()),
                                rollout.rollout().filter(_ -> !waitsForPin),
                                version,
                                results.restartCosts(
                                        members, rollout.changes(), rollouts.rendered()),
                                results.pipelineChanges(rollout.changes(), rollouts.rendered())));
    }

    private FleetRollout rollout(
            HoldGuard holds, Fleet fleet, Members members, Map<ConfigHash, byte[]> texts) {
        Snapshot candidate = holds.evaluated();
        PolicySnapshot policy =
                PolicySnapshot.of(
                        candidate,
                        fleet.updates().configPolicy(),
                        RolloutKind.CONFIG,
                        rollouts.timezone());
        FleetView.Goal goal =
                new FleetView.Goal(
                        "",
                        candidate.revision(),
                        RolloutOrigin.GITOPS,
                        "gitops",
                        "",
                        policy,
                        RolloutNotes.NONE.with(FleetNotes.of(fleet, fleet)));
        RolloutView.Surroundings surroundings = rollouts.surroundings().get();
        Optional<RolloutView> live =
                rollouts.store()
                        .findLive(fleet.name(), RolloutKind.CONFIG)
                        .map(found -> RolloutView.of(found, List.of(), surroundings));
        Map<AgentId, ConfigHash> assigned = new HashMap<>();
        members.touched()
                .forEach((agent, change) ->
                        change.assigned().ifPresent(hash -> assigned.put(agent, hash)));
        Canaries canaries = rollouts.canaries().with(texts);
        return FleetRollout.of(
                new FleetRollout.Situation(
                        fleet.name(),
                        goal,
                        live,
                        surroundings,
                        new RolloutId(newId.get()),
                        dryRun.stopped(candidate, fleet.name(), assigned),
                        canaries,
                        holds),
                members.touched(),
                members.due(),
                rollouts.views().candidates(fleet.name(), policy, members.touched().keySet()),
                clock.instant());
    }
}
