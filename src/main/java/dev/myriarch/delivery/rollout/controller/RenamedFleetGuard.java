package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.plan.HostVersionHistory;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Pauses a new rollout of a host package if its version was paused or stopped in the deleted fleet
 * that its hosts come from. The old rollout cannot be continued, so an operator resumes the new
 * one.
 */
record RenamedFleetGuard(RolloutStore rollouts) {
    /** Rollouts of the package, in all fleets, that are searched. */
    private static final int SEARCHED = 500;

    /**
     * @param own the fleet's earlier rollouts of the package
     */
    Decision apply(
            Decision plan, Change.Create create, List<Rollout> own, Snapshot current, Instant now) {
        return stopped(create, current)
                .filter(earlier ->
                        own.stream()
                                .allMatch(each ->
                                        each.request()
                                                .createdAt()
                                                .isBefore(earlier.request().createdAt())))
                .map(earlier -> paused(plan, create.rollout(), earlier, now))
                .orElse(plan);
    }

    private Optional<Rollout> stopped(Change.Create create, Snapshot current) {
        Rollout.Change change = create.rollout().change();
        List<AgentId> agents = create.targets().stream().map(RolloutTarget::agent).toList();
        RolloutStore.RolloutQuery recent =
                new RolloutStore.RolloutQuery(
                        List.of(),
                        List.of(change.kind()),
                        List.of(),
                        Optional.empty(),
                        SEARCHED,
                        0);
        return rollouts.list(recent).items().stream()
                .filter(each -> current.fleet(each.change().fleet()).isEmpty())
                .collect(
                        Collectors.groupingBy(
                                each -> each.change().fleet(),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .filter(history ->
                        HostVersionHistory.isInDoubt(change.to(), history)
                                || wasPaused(change.to(), history.getFirst()))
                .map(List::getFirst)
                .filter(newest -> !rollouts.targetsOf(newest.id(), agents).isEmpty())
                .findFirst();
    }

    private static boolean wasPaused(String version, Rollout newest) {
        return newest.change().to().equals(version) && RolloutPlanner.wasPaused(newest);
    }

    private static Decision paused(Decision plan, Rollout created, Rollout earlier, Instant now) {
        String text =
                "%s %s failed or was paused or stopped on these hosts before their fleet was renamed or deleted"
                        .formatted(earlier.change().kind().text(), earlier.change().to());
        List<Change> changes = new ArrayList<>(plan.changes());
        changes.add(
                new Change.OfRollout(
                        created.id(),
                        created.state().updatedAt(),
                        List.of(
                                new RolloutChange.SetStatus(
                                        created.state().status(), RolloutStatus.PAUSED, text),
                                new RolloutChange.AddEvent(
                                        RolloutEvent.bySystem(now, "paused", text)))));
        List<Effect> effects = new ArrayList<>(plan.effects());
        effects.add(new Effect.Notify(created.id(), "rollout.paused", text));
        return new Decision(changes, effects, plan.wakeAt(), plan.reason());
    }
}
