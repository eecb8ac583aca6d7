package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A reverted change comes back only when an operator asks for it. These rules know a change by the
 * number of its backend, whatever its component and its fleet are called. One run.
 */
final class RevertRules {
    private final World world;

    /** When each was reverted. */
    private final Map<Integer, Instant> reverted = new HashMap<>();

    /** The teams and revisions of earlier reverts. */
    private final Set<List<String>> chosen = new HashSet<>();

    /** By team, what Git had at a revert, until a later revision is good or an operator unpins. */
    private final Map<String, Set<FleetSpec>> pinnedAt = new HashMap<>();

    RevertRules(World world) {
        this.world = world;
    }

    /**
     * @param isNamed whether the operator chose the revision
     * @param before the fleet's revisions and pin before this revert
     */
    void noteRevert(Pin pin, boolean isNamed, FleetRevisions before) {
        String team = FleetSpec.teamOf(pin.fleet());
        List<Integer> restored = world.git().find(pin.revision()).spec(team).backends();
        boolean wasChosenBefore = !chosen.add(List.of(team, pin.revision()));
        unless(
                isNamed || wasChosenBefore || restored.stream().noneMatch(reverted::containsKey),
                "a revert defaults to a reverted change: %s",
                pin.revision());
        // A pinned fleet has not run the later commits, so a further revert does not undo them.
        boolean keepsOriginalChange =
                before.pin().filter(Pin::holds).isPresent()
                        && before.entries().stream()
                                .filter(each -> each.state() == FleetRevisions.State.GOOD)
                                .anyMatch(each -> each.revision().equals(pin.revision()));
        if (!keepsOriginalChange) {
            world.git()
                    .head()
                    .spec(team)
                    .backends()
                    .forEach(backend -> reverted.putIfAbsent(backend, world.now()));
        }
        restored.forEach(reverted::remove);
        // A named revision may be a reverted one, which starts the pin anew.
        if (isNamed || !pinnedAt.containsKey(team)) {
            pinnedAt.computeIfAbsent(team, _ -> new HashSet<>()).add(world.git().head().spec(team));
        }
        String good = world.revisions().of(pin.fleet()).good().orElseThrow().revision();
        unless(
                world.git().find(good).spec(team).backends().stream()
                        .noneMatch(reverted::containsKey),
                "the last good revision has a reverted change: %s",
                good);
        world.approvalRules().noteRevert(team);
    }

    void noteGoodRevision(String team) {
        pinnedAt.remove(team);
        Optional.ofNullable(world.git().head().specs().get(team))
                .ifPresent(head -> head.backends().forEach(reverted::remove));
    }

    /** To commit a change again after a fix has become good is to ask for it. */
    void noteCommit(Git.Commit parent, Git.Commit commit) {
        commit.specs()
                .forEach((team, spec) ->
                        spec.backends().stream()
                                .filter(backend -> !parent.spec(team).backends().contains(backend))
                                .filter(backend -> !isWithheld(team, backend))
                                .forEach(reverted::remove));
    }

    private boolean isWithheld(String team, int backend) {
        return world.revisions().rows().stream()
                .map(SimulatedRevisions.PinRow::pin)
                .filter(pin ->
                        pinnedAt.containsKey(team)
                                && pin.fleet().equals(world.git().head().spec(team).name()))
                .anyMatch(pin ->
                        world.git()
                                .find(pin.reverted().revision())
                                .spec(team)
                                .backends()
                                .contains(backend));
    }

    void checkPin(Pin before, Pin after, String by) {
        String team = FleetSpec.teamOf(before.fleet());
        if (!before.stands() || !world.git().fleets().contains(before.fleet())) {
            return;
        }
        FleetSpec head = world.git().head().spec(team);
        List<AgentRow> members = world.store().members(before.fleet());
        if (after.holds()) {
            if (!after.reverted().checked().equals(before.reverted().checked())
                    && !members.isEmpty()) {
                checkHeld(after, head);
            }
            checkAttention(after, team);
            return;
        }
        if (SeparateApproverRule.isPerson(by)) {
            pinnedAt.remove(team);
            world.approvalRules()
                    .noteUnpin(
                            team,
                            by,
                            head.backends().stream().filter(reverted::containsKey).toList());
        } else {
            world.note(Situation.FIX_ENDS_A_PIN);
            unless(
                    members.stream()
                            .noneMatch(
                                    row -> reverted.containsKey(head.backends().get(row.group()))),
                    "a pin ends although Git still has the reverted change");
        }
        head.backends().forEach(reverted::remove);
    }

    private void checkHeld(Pin pin, FleetSpec head) {
        FleetSpec good = world.git().find(pin.revision()).spec(head.team());
        unless(!head.equals(head.withSettingsOf(good)), "a pin outlasts a git revert");
        if (head.naming()
                != world.git().find(pin.reverted().revision()).spec(head.team()).naming()) {
            world.note(Situation.PIN_FOLLOWS_RENAMED_COMPONENTS);
        }
    }

    /** The overview lists these fleets under "Needs attention". */
    private void checkAttention(Pin pin, String team) {
        Git.Commit head = world.git().head();
        AssignmentHistory real = world.revisions().cache().before(head.snapshot());
        AssignmentHistory history =
                new AssignmentHistory(
                        head.snapshot(),
                        Map.of(pin.fleet(), pin),
                        real.state(),
                        real.kept(),
                        real.replaced());
        unless(
                pinnedAt.getOrDefault(team, Set.of()).contains(head.spec(team))
                        || history.heldRevisions(FleetScope.EVERYTHING).containsKey(pin.fleet()),
                "the overview omits %s, whose pin holds commits back",
                pin.fleet());
    }

    void checkOffer(AgentRow row, ConfigHash config) {
        int backend = world.store().rendering(config).backend();
        unless(
                !reverted.containsKey(backend),
                "%s is offered a reverted change: backend %d",
                row.hostName(),
                backend);
    }

    /**
     * @param by the rollout that makes the offer; empty for a catch-up
     */
    void checkOffer(Change.OfferConfig offer, Optional<Rollout> by) {
        Instant at = reverted.get(world.store().rendering(offer.next()).backend());
        // The bad rollout continues until the leader starts the revert.
        if (at == null
                || world.revisions().isChanging(offer.fleet())
                || at.isAfter(world.now().minusSeconds(2))) {
            return;
        }
        if (by.filter(RevertRules::isRollback).isEmpty()) {
            checkOffer(world.store().agent(offer.agent()).orElseThrow(), offer.next());
        }
    }

    /**
     * A rollback restores what an agent ran. That may be the reverted change only if no revert has
     * reached the agent.
     */
    void checkRollbackTargets(Change.Create create) {
        for (RolloutTarget target : create.targets()) {
            String desired =
                    world.store()
                            .agent(target.agent())
                            .flatMap(AgentRow::desired)
                            .map(ConfigHash::hex)
                            .orElse("");
            boolean isReverted =
                    world.store()
                            .latest(target.agent())
                            .filter(latest ->
                                    latest.isRevert()
                                            && latest.target().state().startedAt().isPresent())
                            .filter(latest -> latest.target().refs().to().equals(desired))
                            .isPresent();
            String from = target.refs().from();
            if (isReverted && !from.isEmpty() && !from.equals(desired)) {
                unless(
                        !reverted.containsKey(
                                world.store().rendering(new ConfigHash(from)).backend()),
                        "%s would roll back to a reverted change",
                        target.hostName());
            }
        }
    }

    boolean awaitsEndOfPin(AgentRow row) {
        String fleet = row.view().fleet().orElseThrow();
        return world.revisions().holding(fleet).isPresent()
                && otherTeamsConfig(row, fleet).isPresent();
    }

    /** Teams share no backend, but can make the same change of a timeout or of IDs. */
    void checkMembers(Change.Create create) {
        String fleet = create.rollout().change().fleet();
        Optional<Pin> pin = world.revisions().holding(fleet);
        if (create.rollout().purpose() != RolloutPurpose.REVERT || pin.isEmpty()) {
            return;
        }
        String team = FleetSpec.teamOf(fleet);
        FleetSpec good = world.git().find(pin.get().revision()).spec(team);
        FleetSpec bad = world.git().find(pin.get().reverted().revision()).spec(team);
        boolean mayBeShared = good.timeout() != bad.timeout() || good.naming() != bad.naming();
        for (RolloutTarget target : create.targets()) {
            unless(
                    mayBeShared
                            || world.store()
                                    .agent(target.agent())
                                    .flatMap(row -> otherTeamsConfig(row, fleet))
                                    .isEmpty(),
                    "a revert includes %s, which came from another fleet",
                    target.hostName());
        }
    }

    private Optional<Rendering> otherTeamsConfig(AgentRow row, String fleet) {
        return row.desired()
                .map(world.store()::rendering)
                .filter(each -> !FleetSpec.teamOf(each.fleet()).equals(FleetSpec.teamOf(fleet)));
    }

    static void checkStatus(Rollout before, Rollout after, Optional<EngineEvent> event) {
        unless(
                isRollbackOfARevert(before)
                        || !isRollbackOfARevert(after)
                        || event.filter(EngineEvent.Requested.class::isInstance).isPresent(),
                "a failing revert rolls back");
    }

    private static boolean isRollbackOfARevert(Rollout rollout) {
        return rollout.purpose() == RolloutPurpose.REVERT && isRollback(rollout);
    }

    private static boolean isRollback(Rollout rollout) {
        RolloutStatus status = rollout.state().status();
        return status == RolloutStatus.ROLLING_BACK || status == RolloutStatus.ROLLED_BACK;
    }
}
