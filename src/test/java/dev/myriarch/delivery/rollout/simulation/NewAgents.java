package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a new agent is offered. Verdicts, revisions and the choice are the real code; the rendering
 * of a revision is a model. One run.
 */
final class NewAgents {
    private final World world;
    private final String firstRevision;

    NewAgents(World world) {
        this.world = world;
        firstRevision = world.git().revision();
    }

    ConfigHash firstConfig(String fleet, int number) {
        String revision =
                world.mind()
                        .firstConfig(world.git().revision(), history(fleet))
                        .revision()
                        .orElseThrow(() -> new BrokenRule("a new agent gets no configuration"));
        ConfigHash config = world.git().config(revision, fleet, number);
        check(fleet, number, config);
        return config;
    }

    /** The agents for which Git still renders the change of a stopped rollout. */
    Set<AgentId> stopped(String fleet) {
        FleetRevisions revisions = history(fleet);
        if (revisions.stopped().isEmpty()) {
            return Set.of();
        }
        return world.store().agents().values().stream()
                .filter(row -> row.view().fleet().equals(Optional.of(fleet)))
                .filter(row -> renders(revisions.stopped().get().revision(), fleet, row))
                .filter(row -> !renders(revisions.good().orElseThrow().revision(), fleet, row))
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

    private FleetRevisions history(String fleet) {
        FleetRevisions revisions = FleetRevisions.none(fleet).settled(firstRevision, Instant.EPOCH);
        for (Rollout each : rollouts(fleet)) {
            revisions =
                    revisions.decided(
                            each.id().uuid(),
                            each.change().to(),
                            Instant.EPOCH,
                            RevisionVerdict.of(each),
                            () -> false);
        }
        return revisions;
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
