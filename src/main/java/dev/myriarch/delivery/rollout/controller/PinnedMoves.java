package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Gives the agents that move into a pinned fleet a rollout without the exemptions of a revert,
 * because the pinned revision is new to them. Pure.
 */
record PinnedMoves(Set<AgentId> moved, Optional<Rollout> live) {
    boolean waitsForRevert(Candidate candidate) {
        return isReverting() && hasMoved(candidate);
    }

    /** The purpose stays, so that the rollout is not recorded as that of a commit. */
    Goal goal(
            Goal revert,
            PolicySnapshot policy,
            List<Candidate> candidates,
            Supplier<Value.Mapping> authors) {
        boolean isMove =
                live.filter(RolloutFlag.MOVE::isOn).isPresent()
                        || candidates.stream().anyMatch(this::hasMoved);
        if (isReverting() || !isMove) {
            return revert;
        }
        Map<String, Value> annotations = new LinkedHashMap<>(revert.annotations().entries());
        annotations.putAll(authors.get().entries());
        return new Goal(
                revert.purpose(),
                revert.from(),
                revert.to(),
                revert.origin(),
                revert.by(),
                "agents have moved into the pinned fleet",
                policy.pausingOnFailure(),
                RolloutFlag.MOVE.annotate(new Value.Mapping(annotations)));
    }

    private boolean isReverting() {
        return live.filter(RolloutPurpose::takesChangeBack).isPresent();
    }

    private boolean hasMoved(Candidate candidate) {
        return moved.contains(candidate.agent().id());
    }
}
