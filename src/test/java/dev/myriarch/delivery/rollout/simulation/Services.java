package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.delivery.rollout.controller.RollbackGuard;
import dev.myriarch.delivery.rollout.controller.RollbackTargets;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.testing.DirectBus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The server's own services on the simulated stores. Each call is one step of a run. All replicas
 * share them.
 */
record Services(
        RolloutRunner runner,
        FleetContext context,
        StoppedChanges stopped,
        Canaries canaries,
        AnalysisRounds rounds) {
    /** The model stores no holds, so no agent is compared with one. */
    private static final class NoAgents {
        @SuppressWarnings("unused") // PartialStore calls it.
        List<Agent> findBriefly(Collection<AgentId> ids) {
            return List.of();
        }
    }

    static Services of(World world) {
        StoreAdapter stores = new StoreAdapter(world);
        AgentStore agents = PartialStore.of(AgentStore.class, stores);
        RolloutStore rollouts = PartialStore.of(RolloutStore.class, stores);
        RolloutViews views = PartialStore.of(RolloutViews.class, stores);
        RevisionCache revisions = world.revisions().cache();
        StoppedChanges stopped = new StoppedChanges(agents, revisions);
        Canaries canaries =
                new Canaries(views, PartialStore.of(FlowStore.class, stores), stores::config);
        DirectBus bus = new DirectBus();
        var _ = bus.subscribe("leader", _ -> world.stir());
        var snapshot = new ActiveSnapshot(PartialStore.of(GitopsStore.class, stores), "");
        RolloutRunner runner =
                new RolloutRunner(
                        snapshot,
                        new RolloutRunner.Stores(
                                views,
                                stores,
                                rollouts,
                                new SimulatedAuthors(world),
                                stopped,
                                new MaskingComparer(stores::config),
                                new HeldChanges(
                                        PartialStore.of(AgentStore.class, new NoAgents()),
                                        revisions,
                                        stores::config),
                                new MovedAgents(agents, revisions, stores::config),
                                revisions,
                                (_, _, _) -> List.of(),
                                canaries,
                                (_, _) -> false,
                                new RollbackGuard(
                                        snapshot,
                                        new RollbackTargets(
                                                new FleetRenderer(agents, revisions),
                                                revisions,
                                                rollouts,
                                                new HeldChanges(agents, revisions, stores::config),
                                                new MaskingComparer(stores::config)),
                                        views,
                                        _ -> {})),
                        bus,
                        world::now,
                        world::surroundings,
                        "UTC",
                        () -> world.nextId().uuid(),
                        _ -> {});
        return new Services(
                runner,
                new FleetContext(
                        revisions,
                        new FleetRenderer(agents, revisions),
                        new HeldChanges(agents, revisions, stores::config),
                        stores,
                        rollouts,
                        new RequestedRollouts(runner.planning(), views, world::now),
                        bus,
                        world::now),
                stopped,
                canaries,
                new AnalysisRounds(
                        rollouts,
                        rollout -> world.analysis(rollout.id()),
                        () -> Instant.EPOCH,
                        world::now,
                        () -> ServerAvailability.uninterrupted(Duration.ZERO)));
    }

    Optional<EngineEvent.Analyzed> analyze(Effect.AskCheck round) {
        try {
            return rounds.run(round);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
