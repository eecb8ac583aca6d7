package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.platform.domain.AgentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The targets that are offline or silent because the server was away, and that still have time to
 * return. A round does not judge them, and concludes nothing from their absence. Confined to one
 * round.
 */
final class AwaitedAgents {
    private final RoundInput round;
    private final Map<AgentId, AnalyzedTarget> targets = new HashMap<>();

    AwaitedAgents(RoundInput round, List<AnalyzedTarget> all) {
        this.round = round;
        // A target that has not started may be the only one with traffic for a part of the change.
        all.stream()
                .filter(each -> each.runsChange() || (each.isWaiting() && choosesTrialHosts()))
                .filter(each ->
                        each.presence()
                                .lostAt()
                                .map(round.availability()::expectedUntil)
                                .filter(round.now()::isBefore)
                                .isPresent())
                .forEach(each -> targets.put(each.agent(), each));
    }

    /** Returns whether the agent is awaited. Its reports use another connection than OpAMP. */
    boolean addIfSilent(Observation seen) {
        boolean isAwaited =
                !seen.isCurrent(round)
                        && round.availability().isRecovering(seen.heardAt(), round.now());
        if (isAwaited) {
            targets.put(seen.target().agent(), seen.target());
        }
        return isAwaited;
    }

    boolean contains(AnalyzedTarget target) {
        return targets.containsKey(target.agent());
    }

    boolean isEmpty() {
        return targets.isEmpty();
    }

    /** Whether no further target may be released. A revert does not wait. */
    boolean holdsRelease() {
        return choosesTrialHosts() && !isEmpty();
    }

    private boolean choosesTrialHosts() {
        return round.settings().mode() == RoundInput.Mode.ONE_FIRST;
    }
}
