package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The targets that get another attempt. They may be a whole fleet, so only their IDs are kept.
 *
 * @param waves those of {@code agents}
 * @param stillFailed by wave, the failed targets that the change no longer applies to
 */
public record Retry(List<AgentId> agents, Set<Integer> waves, Map<Integer, Integer> stillFailed) {
    public Retry {
        agents = List.copyOf(agents);
        waves = Set.copyOf(waves);
        stillFailed = Map.copyOf(stillFailed);
    }

    /**
     * @param parts of one rollout; each is let go before the next one is taken
     */
    public static Retry among(Stream<RolloutView> parts) {
        List<AgentId> agents = new ArrayList<>();
        Set<Integer> waves = new HashSet<>();
        Map<Integer, Integer> stillFailed = new HashMap<>();
        parts.forEachOrdered(part -> {
            for (TargetView each : part.targets()) {
                RolloutTarget target = each.target();
                if (isDue(target, part.rollout().change().kind())
                        && stillApplies(part.rollout(), each)) {
                    agents.add(target.agent());
                    waves.add(target.wave());
                } else if (target.state().status() == TargetStatus.FAILED) {
                    stillFailed.merge(target.wave(), 1, Integer::sum);
                }
            }
        });
        return new Retry(agents, waves, stillFailed);
    }

    /** The target as it waits for its next attempt; empty when it is not one that gets another. */
    public static Optional<RolloutTarget> again(
            RolloutTarget target, RolloutKind kind, Instant now) {
        if (!isDue(target, kind)) {
            return Optional.empty();
        }
        RolloutTarget.State state = target.state();
        Observations seen = target.observations();
        boolean mayBeHarmed =
                state.status() == TargetStatus.FAILED
                        || (state.status() == TargetStatus.CANCELLED
                                && state.startedAt().isPresent());
        return Optional.of(
                target.with(
                                waitingAgain(target),
                                mayBeHarmed ? seen.afterFailure(now) : seen.waitingSince(now))
                        .with(Value.emptyMapping()));
    }

    /** An executor does not make an update again that was taken back, so this one is another. */
    private static RolloutTarget.State waitingAgain(RolloutTarget target) {
        RolloutTarget.State state = target.state();
        boolean wasTakenBack = state.startedAt().isEmpty() && target.hasSlot();
        return (wasTakenBack ? state.attempted() : state).waiting(TargetStatus.PENDING, "", "");
    }

    /** A host package cannot be committed again, so a retry also repeats what was rolled back. */
    private static boolean isDue(RolloutTarget target, RolloutKind kind) {
        return hasGivenUp(target) || (kind.isHostPackage() && wasRolledBack(target));
    }

    private static boolean hasGivenUp(RolloutTarget target) {
        TargetStatus status = target.state().status();
        boolean wasAborted =
                status == TargetStatus.CANCELLED
                        && target.state().reason().equals(TargetReason.ABORTED.text());
        // The planner finds a host that has become eligible.
        boolean wasSkipped =
                status == TargetStatus.SKIPPED
                        && !target.state().reason().equals(TargetReason.NOT_ELIGIBLE.text());
        return status == TargetStatus.FAILED || wasSkipped || wasAborted;
    }

    private static boolean wasRolledBack(RolloutTarget target) {
        return target.state().status() == TargetStatus.ROLLED_BACK
                || target.state().reason().equals(TargetReason.ROLLBACK.text());
    }

    private static boolean stillApplies(Rollout rollout, TargetView view) {
        Rollout.Change change = rollout.change();
        return view.agent()
                .filter(agent -> agent.fleet().equals(Optional.of(change.fleet())))
                .filter(agent ->
                        change.kind() != RolloutKind.CONFIG
                                || rollout.isRestart()
                                || TargetRefMatcher.is(
                                        agent.wanted().assigned(), view.target().refs().to()))
                .isPresent();
    }
}
