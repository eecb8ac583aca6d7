package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicyNames;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Copies the freezes of the active revision into the policy that a live rollout stores. The engine,
 * the status, estimates and replicas of earlier releases all read them there. Pure.
 */
public final class FreezeUpdates {
    private FreezeUpdates() {}

    /** The revision's freezes for the rollout; empty if it has them, or if its fleet is gone. */
    public static Optional<List<Freeze>> edited(RolloutView view, Snapshot revision) {
        Rollout rollout = view.rollout();
        boolean isChosen = rollout.request().origin() == RolloutOrigin.UI;
        return revision.fleet(rollout.change().fleet())
                .filter(_ -> rollout.state().status().isLive())
                .map(fleet ->
                        revision.policy(PolicyNames.of(fleet, rollout.change().kind(), isChosen))
                                .map(policy -> policy.gates().freezes())
                                .orElse(List.of()))
                .map(freezes -> freezes.stream().map(FreezeUpdates::storable).toList())
                .filter(freezes -> !freezes.equals(view.policy().gates().freezes()));
    }

    /**
     * Replaces the characters that the database would replace. Otherwise the stored name would
     * never equal the one in Git, and the freeze would always look edited.
     */
    private static Freeze storable(Freeze freeze) {
        return new Freeze(freeze.name().replaceAll("[\\x00\\p{Cs}]", "\uFFFD"), freeze.time());
    }

    /** Empty if there is nothing to copy. */
    public static Optional<Decision> decide(RolloutView view, Snapshot active, Instant now) {
        return edited(view, active).map(freezes -> store(view.rollout(), freezes, now));
    }

    private static Decision store(Rollout rollout, List<Freeze> freezes, Instant now) {
        String text =
                "the freezes changed in Git; the rollout now has "
                        + (freezes.isEmpty()
                                ? "none"
                                : freezes.stream()
                                        .map(Freeze::name)
                                        .collect(Collectors.joining(", ")));
        List<RolloutChange> writes =
                List.of(
                        new RolloutChange.SetPolicy(
                                PolicyJson.withFreezes(rollout.policy(), freezes)),
                        new RolloutChange.AddEvent(
                                RolloutEvent.bySystem(now, "freezes_changed", text)));
        return new Decision(
                List.of(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), writes)),
                List.of(),
                Optional.of(now),
                text);
    }
}
