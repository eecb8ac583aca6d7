package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What one write may do to the targets of a rollout. */
final class TargetRules {
    /** What an agent said while a replica decided came too late for it. */
    private static final Duration BLINK = Duration.ofSeconds(2);

    private final World world;
    private final KeptRollout before;
    private final KeptRollout after;
    private final PolicySnapshot policy;
    private final Optional<OperatorAction> action;
    private final boolean wasGoingBack;
    private final Instant at;

    TargetRules(
            World world,
            KeptRollout before,
            KeptRollout after,
            Optional<EngineEvent> event,
            Instant at) {
        this.world = world;
        this.before = before;
        this.after = after;
        this.at = at;
        policy = world.store().policy(after.rollout());
        wasGoingBack = before.rollout().state().status() == RolloutStatus.ROLLING_BACK;
        action =
                event.filter(EngineEvent.Requested.class::isInstance)
                        .map(EngineEvent.Requested.class::cast)
                        .map(EngineEvent.Requested::action);
    }

    void check() {
        if (after.rollout().state().status() == RolloutStatus.ROLLED_BACK) {
            after.targets().values().forEach(this::checkNotLeftBehind);
        }
        if (action.equals(Optional.of(OperatorAction.ROLLBACK))) {
            // Another attempt of the way back, when there was one before.
            before.targets().keySet().forEach(this::forget);
        }
        before.targets()
                .forEach((agent, from) -> {
                    RolloutTarget to =
                            Optional.ofNullable(after.targets().get(agent)).orElseThrow();
                    TargetStatus was = from.state().status();
                    TargetStatus is = to.state().status();
                    if (was == is) {
                        checkHealthWait(from, to);
                        return;
                    }
                    if (!was.isOpen()) {
                        checkFinal(from, to);
                    }
                    if (after.rollout().isRestart()
                            && (is == TargetStatus.VERIFYING || is == TargetStatus.SUCCEEDED)
                            && !isJustDeleted(to)) {
                        unless(
                                !world.host(agent).hasRestartCommand(),
                                "a target is verified before its restart");
                    }
                    switch (is) {
                        case IN_PROGRESS, VERIFYING -> {
                            if (!was.isRunning() && !wasGoingBack) {
                                checkStart(to);
                            }
                        }
                        case SUCCEEDED -> checkSuccess(from, to);
                        case FAILED -> checkFailure(from, to);
                        case SKIPPED -> checkSkipped(to);
                        case PENDING, WAITING_WINDOW, CANCELLED, ROLLED_BACK -> {}
                    }
                });
    }

    /** A rollback includes agents that it did not start, if they run an unproven change. */
    private void checkNotLeftBehind(RolloutTarget target) {
        unless(
                !target.observations().isUnproven()
                        || !target.state().reason().equals(TargetReason.ROLLBACK.text()),
                "a rollback leaves %s on an unproven change",
                target.hostName());
    }

    /** A short gap of the connection is no reason to begin the health wait again. */
    private void checkHealthWait(RolloutTarget from, RolloutTarget to) {
        if (to.state().status() != TargetStatus.VERIFYING
                || from.state().verifiedAt().equals(to.state().verifiedAt())
                || from.observations().isUnwell()
                || isJustDeleted(to)) {
            return;
        }
        Instant since = from.state().verifiedAt().orElseThrow().minus(BLINK);
        unless(
                world.host(to.agent()).interruptedAt().isAfter(since),
                "a health wait begins again although the collector ran on");
    }

    private void checkFinal(RolloutTarget from, RolloutTarget to) {
        TargetStatus was = from.state().status();
        TargetStatus is = to.state().status();
        boolean isRetry =
                action.equals(Optional.of(OperatorAction.RETRY_FAILED))
                        && is == TargetStatus.PENDING
                        && (was == TargetStatus.FAILED || was == TargetStatus.SKIPPED);
        boolean isReturn =
                wasGoingBack
                        && (was == TargetStatus.SUCCEEDED
                                || was == TargetStatus.FAILED
                                || from.observations().isUnproven()
                                || from.wasUnhealthyBefore())
                        && is != TargetStatus.SUCCEEDED;
        boolean isLateLoss =
                was == TargetStatus.SUCCEEDED
                        && is == TargetStatus.FAILED
                        && to.state().reason().equals(TargetReason.DATA_FLOW.text());
        unless(isRetry || isReturn || isLateLoss, "a target went from %s to %s", was, is);
        if (isRetry) {
            // Whoever asks for another attempt takes the way back into account.
            forget(to.agent());
        }
    }

    /** What the agent refused before may be offered again. */
    private void forget(AgentId agent) {
        world.store().agent(agent).ifPresent(row -> world.host(row.id()).refused().clear());
    }

    private void checkStart(RolloutTarget target) {
        Rollout rollout = after.rollout();
        AgentView agent = world.store().agent(target.agent()).orElseThrow().view();
        unless(
                rollout.state().status() == RolloutStatus.RUNNING,
                "a target starts in a rollout that is %s",
                rollout.state().status());
        unless(
                !world.readOnlySince().isBefore(world.now().minus(BLINK)) || !world.isReadOnly(),
                "a target starts although everything was stopped");
        unless(
                agent.link().online() || agent.link().since().isAfter(at.minus(BLINK)),
                "a target starts while its agent is away");
        int running = rollout.counts().inProgress();
        unless(
                policy.maxConcurrent() == 0 || running <= policy.maxConcurrent(),
                "%d targets run and %d may",
                running,
                policy.maxConcurrent());
        policy.gates()
                .siteLimit()
                .ifPresent(limit -> checkSite(agent.place().site(), limit.limit()));
        unless(
                world.rules().hasMoved(target.agent())
                        || WindowRules.isOpen(policy.windows(), agent.place().timezone(), at),
                "a target in %s starts outside its window at %s",
                agent.place().timezone(),
                at);
        unless(
                world.rules().hasMoved(target.agent())
                        || rollout.notes().has(OperatorOverride.Kind.FREEZE)
                        || !WindowRules.isFrozen(policy, agent.place().timezone(), at),
                "a target in %s starts inside of a freeze at %s",
                agent.place().timezone(),
                at);
        for (Rollout.Wave wave : rollout.waves()) {
            int failed = wave.counts().of(TargetStatus.FAILED) - wave.acknowledgedFailures();
            unless(
                    !VerdictRules.isTooMany(policy.failureThreshold(), wave),
                    "a target starts after %d failures in the wave %s",
                    failed,
                    wave.name());
        }
    }

    private void checkSite(String site, int limit) {
        long running =
                after.targets().values().stream()
                        .filter(target -> target.state().status().isRunning())
                        .flatMap(target -> world.store().agent(target.agent()).stream())
                        .filter(row -> row.view().place().site().equals(site))
                        .count();
        unless(running <= limit, "%d targets of the site %s run", running, site);
    }

    private void checkSuccess(RolloutTarget from, RolloutTarget target) {
        Instant since = target.state().verifiedAt().orElseThrow();
        unless(
                !since.plus(policy.timing().healthWait()).isAfter(at),
                "a target succeeds after %s",
                Duration.between(since, at));
        // A target that waited for a finding has had its health wait before.
        if (isJustDeleted(target)
                || from.observations().mark() == Observations.Mark.BAKED_SUSPECT) {
            return;
        }
        AgentView agent = world.store().agent(target.agent()).orElseThrow().view();
        if (after.rollout().isRestart()) {
            world.note(Situation.RESTART_SUCCEEDS);
        }
        boolean isWell =
                agent.running()
                        .health()
                        .filter(health ->
                                !health.healthy() && health.at().isBefore(at.minus(BLINK)))
                        .isEmpty();
        unless(isWell, "a target succeeds with an unhealthy agent: %s", agent.running());
        Instant fault = world.host(target.agent()).faultAt();
        unless(
                !fault.isAfter(since) || fault.isAfter(at.minus(BLINK)),
                "a target succeeds although its agent was unhealthy at %s",
                fault);
        boolean hasIt =
                agent.running()
                        .config()
                        .filter(config ->
                                config.at().isAfter(at.minus(BLINK))
                                        || config.hash()
                                                .equals(
                                                        Optional.of(
                                                                new ConfigHash(
                                                                        target.refs().to()))))
                        .isPresent();
        unless(hasIt, "a target succeeds without its configuration: %s", agent.running());
        boolean isOther =
                policy.gates().runningProof()
                        && world.host(target.agent()).differsSince().isBefore(at.minus(BLINK));
        unless(!isOther, "a target succeeds although its agent runs something else");
    }

    /** Only an agent can fail a target: neither a replica that ends nor a leader that is late. */
    private void checkFailure(RolloutTarget from, RolloutTarget target) {
        if (isJustDeleted(target)) {
            return;
        }
        Host host = world.host(target.agent());
        Instant since =
                from.state().startedAt().or(target.state()::startedAt).orElse(at).minus(BLINK);
        // A host can get the configuration outside the rollout, and refuse it long before its turn.
        boolean hasRefused =
                target.state().startedAt().isEmpty()
                        && target.state().reason().equals(TargetReason.CONFIG_FAILED.text())
                        && host.refused().contains(new ConfigHash(target.refs().to()));
        if (hasRefused) {
            world.note(Situation.REFUSAL_BEFORE_THE_TARGET_STARTS);
        }
        unless(
                hasRefused
                        || host.hasTroubleSince(since)
                        || host.suffersFrom(new ConfigHash(target.refs().to()))
                        || (!target.refs().from().isEmpty()
                                && host.suffersFrom(new ConfigHash(target.refs().from()))),
                "a target fails through no fault of its agent: %s",
                target.state());
        unless(
                !world.rules().wasIllAnyway(after.rollout().id(), target),
                "a change is blamed for an agent that was unhealthy before: %s",
                target.state());
    }

    /** Between the reading and the writing of the decision, which could not know of it. */
    private boolean isJustDeleted(RolloutTarget target) {
        boolean isDeleted = world.wasRemovedAfter(target.agent(), at.minus(BLINK));
        if (isDeleted) {
            world.note(Situation.AGENT_DELETED_DURING_A_DECISION);
        }
        return isDeleted;
    }

    private void checkSkipped(RolloutTarget target) {
        Optional<AgentView> agent = world.store().agent(target.agent()).map(AgentRow::view);
        boolean mayReturn =
                target.state().reason().equals(TargetReason.OFFLINE.text())
                        && agent.filter(view -> view.link().isLostByServer())
                                .filter(view -> view.link().since().plus(World.GRACE).isAfter(at))
                                .isPresent();
        unless(!mayReturn, "a target is skipped because a replica ended");
        boolean isExcusedRejection =
                target.wasUnhealthyBefore()
                        && !wasGoingBack
                        && target.state().message().contains("the agent rejected");
        unless(
                !isExcusedRejection || world.rules().hadRejected(target.agent()),
                "an agent's first rejection does not count: %s",
                target.state());
    }
}
