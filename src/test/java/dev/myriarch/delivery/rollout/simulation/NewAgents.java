package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.assignment.Baseline;
import dev.myriarch.fleet.assignment.Baseline.Outcome;
import dev.myriarch.fleet.assignment.Baseline.Verdict;
import dev.myriarch.fleet.assignment.FleetHistory;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a new agent is offered. The baseline and the choice are the real code; the verdict of each
 * rollout and the rendering of a revision are models of what SQL and blueprints do. One run.
 */
final class NewAgents {
    private final World world;
    private final String firstRevision;

    NewAgents(World world) {
        this.world = world;
        firstRevision = world.git().revision();
    }

    ConfigHash firstConfig(String fleet, int number) {
        FleetHistory history = history(fleet);
        ConfigHash config =
                switch (world.mind().firstConfig(history)) {
                    case ASSIGNED -> world.git().config(fleet, number);
                    case LAST_GOOD ->
                            world.git()
                                    .config(history.current().good().orElseThrow(), fleet, number);
                    case ROLLOUT -> throw new BrokenRule("a new agent gets no configuration");
                };
        check(fleet, number, config);
        return config;
    }

    /** The agents for which Git still renders the change of a stopped rollout. */
    Set<AgentId> stopped(String fleet) {
        Baseline baseline = history(fleet).current();
        if (baseline.stop().isEmpty()) {
            return Set.of();
        }
        return world.store().agents().values().stream()
                .filter(row -> row.view().fleet().equals(Optional.of(fleet)))
                .filter(row -> renders(baseline.stop().get().revision(), fleet, row))
                .filter(row -> !renders(baseline.good().orElseThrow(), fleet, row))
                .map(AgentRow::id)
                .collect(Collectors.toSet());
    }

    private boolean renders(String revision, String fleet, AgentRow row) {
        ConfigHash config = world.git().config(revision, fleet, World.number(row.id()));
        return row.view().wanted().assigned().equals(Optional.of(config));
    }

    private List<Rollout> rollouts(String fleet) {
        return world.store().rollouts().stream()
                .map(KeptRollout::rollout)
                .filter(rollout -> rollout.change().fleet().equals(fleet))
                .toList();
    }

    private FleetHistory history(String fleet) {
        return new FleetHistory(
                new Baseline(Optional.of(firstRevision), Optional.empty(), false, Optional.empty()),
                rollouts(fleet).stream()
                        .map(rollout ->
                                new Outcome(
                                        rollout.id().uuid(),
                                        rollout.change().to(),
                                        verdict(rollout),
                                        rollout.state().status().isLive()))
                        .toList());
    }

    private static Verdict verdict(Rollout rollout) {
        boolean onlyFails =
                rollout.counts().of(TargetStatus.FAILED) > 0
                        && rollout.counts().of(TargetStatus.SUCCEEDED) == 0;
        return switch (rollout.state().status()) {
            case ROLLING_BACK, ROLLED_BACK, FAILED, ABORTED -> Verdict.STOPPED;
            case COMPLETED -> onlyFails ? Verdict.FAILING : Verdict.COMPLETED;
            case PAUSED, SUPERSEDED ->
                    hasFailedWave(rollout) || rollout.counts().of(TargetStatus.FAILED) > 0
                            ? Verdict.FAILING
                            : Verdict.UNDECIDED;
            case PENDING, RUNNING, WAITING_APPROVAL ->
                    onlyFails ? Verdict.FAILING : Verdict.UNDECIDED;
        };
    }

    private static boolean hasFailedWave(Rollout rollout) {
        return rollout.waves().stream().anyMatch(wave -> wave.status() == WaveStatus.FAILED);
    }

    /**
     * The rule: nothing of a rollout that was rolled back or is paused on a failure. Once a later
     * rollout has completed, a commit that brings the same again is a new change.
     */
    private void check(String fleet, int number, ConfigHash config) {
        List<Rollout> rollouts = rollouts(fleet);
        Git git = world.git();
        boolean wasGood = git.config(firstRevision, fleet, number).equals(config);
        boolean hasFailed = false;
        for (Rollout rollout : rollouts) {
            RolloutStatus status = rollout.state().status();
            boolean brings = git.config(rollout.change().to(), fleet, number).equals(config);
            wasGood |= brings && status == RolloutStatus.COMPLETED;
            hasFailed &= status != RolloutStatus.COMPLETED;
            hasFailed |=
                    brings
                            && (status == RolloutStatus.ROLLING_BACK
                                    || status == RolloutStatus.ROLLED_BACK
                                    || (status == RolloutStatus.PAUSED && hasFailedWave(rollout)));
        }
        unless(!hasFailed || wasGood, "a new agent gets %s, whose rollout failed", config);
    }
}
