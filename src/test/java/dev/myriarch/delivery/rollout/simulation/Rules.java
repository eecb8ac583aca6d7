package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.simulation.SimulatedStore.Written;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What must always hold, said a second time and in another way than in the code that decides.
 * Confined to one run.
 */
final class Rules {
    private static final EngineEvent TICK = new EngineEvent.Tick();

    private final World world;

    /** When an agent got another time zone: a decision may still stand on the one before. */
    private final Map<AgentId, Instant> moved = new HashMap<>();

    /**
     * When an operator began to try an agent again that had missed its change: a plan that was made
     * just before may bring it, which comes to the same.
     */
    private final Map<AgentId, Instant> triedAgain = new HashMap<>();

    /** Agents that were unhealthy when they were offered something the last time. */
    private final Set<AgentId> ill = new HashSet<>();

    /** Agents that had rejected their configuration when they were last offered another. */
    private final Set<AgentId> rejecting = new HashSet<>();

    private final VerdictRules verdicts = new VerdictRules();

    Rules(World world) {
        this.world = world;
    }

    void forgive(AgentId agent) {
        moved.put(agent, world.now().plusSeconds(2));
    }

    boolean hadRejected(AgentId agent) {
        return rejecting.contains(agent);
    }

    boolean hasMoved(AgentId agent) {
        return moved.getOrDefault(agent, Instant.MIN).isAfter(world.now());
    }

    /**
     * Whether a target failed as its agent did before, and no rollout can have harmed the agent.
     */
    boolean wasIllAnyway(RolloutId rollout, RolloutTarget target) {
        Set<String> illness = Set.of("unhealthy", "crash_loop", "apply_timeout");
        return ill.contains(target.agent())
                && target.state().attempt() == 1
                && target.observations().returningSince().isEmpty()
                && illness.contains(target.state().reason())
                && world.store().rollouts().stream()
                        .filter(kept -> kept.targets().containsKey(target.agent()))
                        .allMatch(kept ->
                                kept.rollout().id().equals(rollout)
                                        || kept.rollout().state().status()
                                                == RolloutStatus.COMPLETED);
    }

    /** Before it is committed. */
    void check(Decision decision, Written written, Optional<EngineEvent> event, Instant at) {
        for (Change change : decision.changes()) {
            switch (change) {
                case Change.Create create -> {
                    WaveRules.checkPartition(create, world.store().policy(create.rollout()), world);
                    world.revertRules().checkRollbackTargets(create);
                    world.revertRules().checkMembers(create);
                    world.approvalRules().checkWaiting(KeptRollout.of(create));
                    noteRequested(create);
                }
                case Change.OfRollout of -> {
                    KeptRollout before = world.store().find(of.rollout()).orElseThrow();
                    KeptRollout after =
                            Optional.ofNullable(written.rollouts().get(of.rollout())).orElseThrow();
                    checkStatus(before.rollout(), after.rollout(), event);
                    WaveRules.checkWaves(before, after);
                    verdicts.check(before, after, world.store().policy(after.rollout()), event);
                    world.telemetry()
                            .check(
                                    before,
                                    after,
                                    world.store().policy(after.rollout()).waves().stream()
                                            .map(Wave::checks)
                                            .toList(),
                                    event);
                    AnalysisRules.check(world, before, after, event);
                    RevertRules.checkStatus(before.rollout(), after.rollout(), event);
                    world.approvalRules().check(after);
                    world.approvalRules().checkWaiting(after);
                    noteTriedAgain(before, after);
                    new TargetRules(world, before, after, event, at).check();
                }
                case Change.OfferConfig offer -> checkOffer(offer, decision, written, event);
                case Change.RecordPlannedTarget _ -> {}
                case Change.OfferKeptPackage _ ->
                        throw new AssertionError("a configuration rollout offers a host package");
                case Change.RestartAgent(AgentId agent) -> checkRestart(agent, written);
            }
        }
    }

    /** A revert or an unpin asks for another attempt, also on agents that have refused. */
    private void noteRequested(Change.Create create) {
        String fleet = create.rollout().change().fleet();
        if (world.revisions().isChanging(fleet)) {
            world.store().members(fleet).forEach(row -> world.host(row.id()).refused().clear());
        }
    }

    private void noteTriedAgain(KeptRollout before, KeptRollout after) {
        if (before.rollout().state().status() != RolloutStatus.COMPLETED) {
            return;
        }
        after.targets()
                .forEach((agent, target) -> {
                    RolloutTarget earlier = before.targets().get(agent);
                    if (target.state().status() == TargetStatus.PENDING
                            && earlier != null
                            && earlier.state().status() == TargetStatus.SKIPPED) {
                        triedAgain.put(agent, world.now().plusSeconds(2));
                    }
                });
    }

    private boolean hasMissed(AgentId agent, LatestTarget latest) {
        boolean isTriedAgain =
                triedAgain.getOrDefault(agent, Instant.MIN).isAfter(world.now())
                        && latest.status().isLive();
        return isTriedAgain
                || (latest.status() == RolloutStatus.COMPLETED
                        && latest.target().state().status() == TargetStatus.SKIPPED);
    }

    private void checkStatus(Rollout before, Rollout after, Optional<EngineEvent> event) {
        RolloutStatus from = before.state().status();
        RolloutStatus to = after.state().status();
        if (from == to) {
            return;
        }
        boolean isPlan = event.isEmpty();
        boolean isAsked = event.filter(EngineEvent.Requested.class::isInstance).isPresent();
        boolean isAllowed =
                switch (from) {
                    case PENDING, RUNNING, WAITING_APPROVAL ->
                            switch (to) {
                                case SUPERSEDED -> isPlan;
                                case ABORTED -> isAsked;
                                case ROLLED_BACK -> false;
                                default -> true;
                            };
                    case PAUSED -> isAsked || (isPlan && to == RolloutStatus.SUPERSEDED);
                    case FAILED, COMPLETED -> isAsked;
                    case ROLLING_BACK ->
                            isAsked
                                    ? to == RolloutStatus.ABORTED
                                    : to == RolloutStatus.ROLLED_BACK || to == RolloutStatus.FAILED;
                    case ABORTED, ROLLED_BACK, SUPERSEDED -> false;
                };
        boolean endsInAnyStatus =
                isPlan
                        && from.isLive()
                        && to == RolloutStatus.SUPERSEDED
                        && (!world.git().fleets().contains(after.change().fleet())
                                || world.revisions().isChanging(after.change().fleet()));
        unless(
                isAllowed || endsInAnyStatus,
                "a rollout went from %s to %s with %s",
                from,
                to,
                event);
        boolean endsClean =
                to.isLive()
                        || to == RolloutStatus.ROLLED_BACK
                        || after.counts().of(TargetStatus.PENDING)
                                        + after.counts().of(TargetStatus.WAITING_WINDOW)
                                        + after.counts().inProgress()
                                == 0;
        unless(endsClean, "a rollout is %s and has open targets", to);
    }

    /** What agents are offered changes through rollouts, or for those who missed theirs. */
    private void checkOffer(
            Change.OfferConfig offer,
            Decision decision,
            Written written,
            Optional<EngineEvent> event) {
        String next = offer.next().hex();
        noteCondition(offer.agent());
        world.revertRules()
                .checkOffer(
                        offer,
                        written.rollouts().values().stream()
                                .map(KeptRollout::rollout)
                                .findFirst()
                                .filter(_ -> event.isPresent()));
        if (startsRevertTo(decision, offer)) {
            AgentView agent = world.store().agent(offer.agent()).orElseThrow().view();
            unless(
                    !agent.link().online()
                            && !agent.running()
                                    .config()
                                    .flatMap(Reported.RemoteConfig::hash)
                                    .equals(offer.expected()),
                    "%s is offered a revert before its wave, and had no offer pending",
                    offer.agent());
        } else if (event.isEmpty()) {
            Optional<LatestTarget> missed =
                    world.store()
                            .latest(offer.agent())
                            .filter(latest -> hasMissed(offer.agent(), latest))
                            .filter(latest -> latest.target().refs().to().equals(next));
            unless(missed.isPresent(), "%s is offered %s without a rollout", offer.agent(), next);
            JoiningRules.checkCatchUp(world, missed.orElseThrow());
        } else {
            boolean isBrought =
                    written.rollouts().values().stream().anyMatch(kept -> brings(kept, offer));
            unless(isBrought, "%s is offered %s by no target", offer.agent(), next);
        }
        unless(
                !world.host(offer.agent()).refused().contains(offer.next()),
                "%s is offered %s again, which it refused",
                offer.agent(),
                next);
    }

    private static boolean startsRevertTo(Decision decision, Change.OfferConfig offer) {
        return decision.changes().stream()
                .filter(Change.Create.class::isInstance)
                .map(Change.Create.class::cast)
                .filter(create -> create.rollout().purpose() == RolloutPurpose.REVERT)
                .flatMap(create -> create.targets().stream())
                .anyMatch(target ->
                        target.agent().equals(offer.agent())
                                && target.refs().to().equals(offer.next().hex()));
    }

    /** A restart belongs to a target, so waves, windows and freezes apply to it. */
    private void checkRestart(AgentId agent, Written written) {
        noteCondition(agent);
        unless(
                written.rollouts().values().stream()
                        .filter(kept -> kept.rollout().isRestart())
                        .flatMap(kept -> Stream.ofNullable(kept.targets().get(agent)))
                        .anyMatch(target -> target.state().status() == TargetStatus.IN_PROGRESS),
                "%s is restarted outside its wave",
                agent);
    }

    private void noteCondition(AgentId agent) {
        boolean isIll =
                world.store()
                        .agent(agent)
                        .flatMap(row -> row.view().running().health())
                        .filter(health -> !health.error().isEmpty())
                        .filter(health -> health.at().isBefore(world.now().minusSeconds(2)))
                        .isPresent();
        if (world.store().agent(agent).flatMap(row -> row.view().wanted().failed()).isPresent()) {
            rejecting.add(agent);
        } else {
            rejecting.remove(agent);
        }
        if (isIll) {
            ill.add(agent);
        } else {
            ill.remove(agent);
        }
    }

    private static boolean brings(KeptRollout kept, Change.OfferConfig offer) {
        RolloutTarget target = kept.targets().get(offer.agent());
        if (target == null || kept.rollout().isRestart()) {
            return false;
        }
        boolean isBack =
                kept.rollout().state().status() == RolloutStatus.ROLLING_BACK
                        || kept.rollout().state().status() == RolloutStatus.ROLLED_BACK;
        return isBack
                ? target.refs().from().equals(offer.next().hex())
                : target.refs().to().equals(offer.next().hex())
                        && target.state().status() == TargetStatus.IN_PROGRESS;
    }

    /**
     * Nothing is left to do until the rollout wakes up, and if it does not, it says what it waits
     * for.
     */
    void rests(RolloutId id, Instant now, Chance chance) {
        Optional<RolloutView> found = world.store().view(id, TICK, world.surroundings());
        if (found.isEmpty() || !found.get().rollout().state().status().isLive()) {
            return;
        }
        RolloutView view = found.get();
        Optional<Instant> wake = view.rollout().state().wakeAt();
        if (view.rollout().state().status() == RolloutStatus.FAILED) {
            return;
        }
        VerdictRules.checkGoneAgentsAreSkipped(view, now);
        AnalysisRules.checkResting(view);
        if (wake.isEmpty()) {
            RolloutWaiting waiting = RolloutWaiting.of(view, now);
            unless(
                    waiting.rollout().isPresent() || !waiting.targets().isEmpty(),
                    "%s sleeps and does not say why",
                    view.rollout().state());
        }
        Duration rest = Duration.between(now, wake.orElse(now.plus(Duration.ofDays(3))));
        if (chance.percent(50) && rest.isPositive()) {
            Instant meanwhile = now.plus(chance.upTo(rest.minusMillis(1)));
            Decision decision = world.mind().decide(view, TICK, meanwhile);
            unless(
                    decision.changes().stream().noneMatch(Rules::matters),
                    "at %s, %s after it was asked, something is due that nobody waits for: %s",
                    meanwhile,
                    Duration.between(now, meanwhile),
                    Story.of(decision, Optional.of(TICK)));
        }
    }

    /** A window that closes is told with the next tick, whenever that is; nothing waits for it. */
    private static boolean matters(Change change) {
        return !(change instanceof Change.OfRollout of)
                || of.changes().stream().anyMatch(Rules::matters);
    }

    private static boolean matters(RolloutChange change) {
        return switch (change) {
            case RolloutChange.SetProgress _ -> false;
            case RolloutChange.UpdateTarget(var target) ->
                    target.state().status() != TargetStatus.WAITING_WINDOW
                            && target.state().status() != TargetStatus.PENDING;
            default -> true;
        };
    }

    /** Every rollout is over, and no agent was forgotten. */
    void checkEnd() {
        world.store()
                .live()
                .forEach(kept -> {
                    throw new BrokenRule("a rollout does not end: " + kept.rollout().state());
                });
        for (AgentRow row : world.store().agents().values()) {
            Optional<ConfigHash> assigned = row.view().wanted().assigned();
            if (assigned.equals(row.desired())
                    || world.revertRules().awaitsEndOfPin(row)
                    || world.assignments()
                            .stopped(row.view().fleet().orElseThrow())
                            .contains(row.id())) {
                continue;
            }
            boolean isStopped =
                    world.store()
                            .latest(row.id())
                            .filter(latest ->
                                    latest.target()
                                            .refs()
                                            .to()
                                            .equals(assigned.orElseThrow().hex()))
                            .filter(latest -> isStopped(latest) || awaitsReturn(row, latest))
                            .isPresent();
            unless(isStopped, "%s was forgotten: %s", row.id(), row.summary());
        }
    }

    private static boolean awaitsReturn(AgentRow row, LatestTarget latest) {
        return !row.view().link().online()
                && latest.status() == RolloutStatus.COMPLETED
                && latest.target().state().status() == TargetStatus.SKIPPED;
    }

    private static boolean isStopped(LatestTarget latest) {
        boolean wasTakenBack =
                latest.status() != RolloutStatus.COMPLETED
                        && latest.status() != RolloutStatus.SUPERSEDED;
        return switch (latest.target().state().status()) {
            case FAILED, ROLLED_BACK -> true;
            case CANCELLED, SKIPPED -> wasTakenBack;
            default -> false;
        };
    }
}
