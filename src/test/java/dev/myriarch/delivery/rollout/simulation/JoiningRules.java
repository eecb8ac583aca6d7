package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/** What an agent may be offered outside a rollout. */
final class JoiningRules {
    private JoiningRules() {}

    static void check(World world, AgentRow row, AssignmentChange change) {
        unless(
                change.error().isEmpty(),
                "a host of the inventory gets no configuration: %s",
                change.error());
        String fleet = change.fleet().orElseThrow();
        if (row.view().wanted().assigned().isEmpty()
                && world.revisions().holding(fleet).isPresent()) {
            unless(
                    change.desired().isPresent(),
                    "a new host of a pinned fleet gets no configuration");
            world.note(Situation.NEW_HOST_IN_A_PINNED_FLEET);
        }
        if (change.desired().equals(row.desired())) {
            return;
        }
        ConfigHash config = change.desired().orElseThrow();
        unless(
                row.desired().isEmpty() || !joinsInWaves(world, fleet),
                "a running agent changes outside the waves of %s",
                fleet);
        world.revertRules().checkOffer(row, config);
        checkNotFailed(world, fleet, row, world.store().rendering(config).backend());
    }

    static boolean joinsInWaves(World world, String fleet) {
        Snapshot active = world.git().head().snapshot();
        return active.fleet(fleet)
                .map(active::joining)
                .equals(Optional.of(RolloutPolicy.Joining.WAVES));
    }

    /**
     * For an agent that was offline during its rollout. A commit may have changed the policy during
     * the plan. An offer of what the agent already runs only withdraws another offer.
     */
    static void checkCatchUp(World world, RolloutStore.LatestTarget missed) {
        Rollout rollout = world.store().find(missed.rollout()).orElseThrow().rollout();
        String fleet = rollout.change().fleet();
        ConfigHash config = new ConfigHash(missed.target().refs().to());
        boolean runsIt = world.store().agent(missed.target().agent()).orElseThrow().runs(config);
        unless(
                !joinsInWaves(world, fleet)
                        || runsIt
                        || world.revisions().holding(fleet).isPresent()
                        || world.git().head().at().isAfter(world.now().minusSeconds(2))
                        || rollout.counts().of(TargetStatus.SUCCEEDED) > 0,
                "a fleet that was offline gets its change without waves");
    }

    /**
     * Nothing of a rollout that was rolled back or is paused on a failure. Once a later rollout has
     * completed, or the fleet was reverted, a commit that brings the same again is a new change.
     */
    private static void checkNotFailed(World world, String fleet, AgentRow row, int backend) {
        Predicate<Git.Commit> hasIt =
                commit -> commit.spec(FleetSpec.teamOf(fleet)).backends().contains(backend);
        boolean wasGood = hasIt.test(world.git().commits().getFirst());
        Instant revertedAt = Instant.MIN;
        for (FleetRevisions.Entry entry : world.revisions().of(fleet).entries()) {
            // A fleet without agents needs no rollout for a change.
            wasGood |= entry.rollout().isEmpty() && hasIt.test(world.git().find(entry.revision()));
            revertedAt = entry.byRevert() ? entry.at() : revertedAt;
        }
        boolean hasFailed = false;
        for (Rollout rollout : world.store().rollouts(fleet)) {
            RolloutStatus status = rollout.state().status();
            if (!rollout.isRestart()) {
                wasGood |=
                        hasIt.test(world.git().find(rollout.change().to()))
                                && (world.store()
                                                .completion(rollout.id())
                                                .filter(each -> isProven(world, each))
                                                .isPresent()
                                        || rollout.purpose() == RolloutPurpose.REVERT);
                wasGood |=
                        RolloutPurpose.previousRevision(rollout)
                                .map(world.git()::find)
                                .filter(hasIt)
                                .isPresent();
                hasFailed &= status != RolloutStatus.COMPLETED;
                hasFailed |=
                        hasFailed(rollout)
                                && rollout.request().createdAt().isAfter(revertedAt)
                                && world
                                        .store()
                                        .find(rollout.id())
                                        .orElseThrow()
                                        .targets()
                                        .values()
                                        .stream()
                                        .anyMatch(target ->
                                                world.store().bringsBackend(target, backend));
            }
        }
        unless(
                !hasFailed || wasGood,
                "%s joins with backend %d, whose rollout failed",
                row.hostName(),
                backend);
    }

    private static boolean isProven(World world, Rollout rollout) {
        return rollout.counts().of(TargetStatus.SUCCEEDED) > 0
                || rollout.counts().of(TargetStatus.SKIPPED) == rollout.counts().unhealthyBefore()
                || world.store().policy(rollout).gates().joining()
                        == RolloutPolicy.Joining.IMMEDIATE;
    }

    private static boolean hasFailed(Rollout rollout) {
        return switch (rollout.state().status()) {
            case ROLLING_BACK, ROLLED_BACK -> true;
            case PAUSED ->
                    rollout.waves().stream().anyMatch(wave -> wave.status() == WaveStatus.FAILED);
            default -> false;
        };
    }
}
