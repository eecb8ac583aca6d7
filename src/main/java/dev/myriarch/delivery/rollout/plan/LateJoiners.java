package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.lib.base.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds targets to a live rollout for agents that need its change and appeared after it was created.
 */
final class LateJoiners {
    private LateJoiners() {}

    static boolean isTarget(RolloutId rollout, Candidate candidate) {
        return candidate.latest().filter(latest -> latest.rollout().equals(rollout)).isPresent();
    }

    /** They join the last wave, and may be away as long as if it began now. */
    static Change join(FleetView view, Rollout rollout, List<Candidate> late, Instant now) {
        int last = rollout.waves().size() - 1;
        List<RolloutTarget> targets =
                late.stream()
                        .map(each -> NewRollout.target(view, each, last, now))
                        .map(each -> each.with(each.state(), each.observations().waitingSince(now)))
                        .toList();
        List<RolloutChange> changes = new ArrayList<>();
        changes.add(new RolloutChange.AddTargets(targets));
        if (rollout.waves().get(last).status() == WaveStatus.SKIPPED) {
            changes.add(
                    new RolloutChange.SetWaveStatus(last, WaveStatus.SKIPPED, WaveStatus.PENDING));
        }
        changes.add(
                new RolloutChange.SetProgress(
                        rollout.state().status(),
                        rollout.state().currentWave(),
                        Optional.of(now),
                        rollout.notes()));
        changes.add(
                new RolloutChange.AddEvent(
                        RolloutEvent.bySystem(
                                now,
                                "targets_added",
                                Plural.of(late.size(), "agent") + " joined late")));
        return new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), changes);
    }
}
