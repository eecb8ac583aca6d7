package dev.myriarch.delivery.rollout.analysis.source;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability.ReplicaHeartbeat;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the analysis has to know of a target.
 *
 * @param outcome stored for its current attempt
 */
public record AnalyzedTarget(
        AgentId agent,
        String host,
        int wave,
        Configs configs,
        RolloutTarget.State state,
        Presence presence,
        Optional<FlowFinding.Outcome> outcome) {

    /**
     * @param isOnline connected, in the fleet, and not changed by a later rollout
     * @param isReplaced it is gone, or a later rollout has changed it
     * @param isRequested an executor has been asked to change it
     * @param needsFix an earlier rollout has left it with a change that failed
     * @param faultAt when it last reported that its collector is unhealthy
     * @param returnedAt when it last reconnected after a long gap
     * @param completedAt when the rollout completed with it, if a retry has reopened the rollout
     *     since
     * @param lostAt when the server ended its connection, if it is offline for that reason
     * @param heartbeat the last one of its replica; empty in a revert, which does not wait for one
     */
    public record Presence(
            boolean isOnline,
            boolean isReplaced,
            boolean isRequested,
            boolean needsFix,
            Optional<Instant> faultAt,
            Optional<Instant> returnedAt,
            Optional<Instant> completedAt,
            Optional<Instant> lostAt,
            Optional<ReplicaHeartbeat> heartbeat) {
        public Presence(
                boolean isOnline,
                boolean isReplaced,
                boolean isRequested,
                boolean needsFix,
                Optional<Instant> faultAt,
                Optional<Instant> returnedAt,
                Optional<Instant> completedAt,
                Optional<Instant> lostAt) {
            this(
                    isOnline,
                    isReplaced,
                    isRequested,
                    needsFix,
                    faultAt,
                    returnedAt,
                    completedAt,
                    lostAt,
                    Optional.empty());
        }
    }

    public static TargetCounts counts(Collection<AnalyzedTarget> targets) {
        Map<TargetStatus, Integer> counts = new EnumMap<>(TargetStatus.class);
        targets.forEach(each -> counts.merge(each.status(), 1, Integer::sum));
        return new TargetCounts(counts, 0);
    }

    public TargetStatus status() {
        return state.status();
    }

    /** Whether it has confirmed the change and has not failed. */
    public boolean runsChange() {
        return status() == TargetStatus.VERIFYING
                || (status() == TargetStatus.SUCCEEDED && !presence.isReplaced());
    }

    public boolean isFailedOrRolledBack() {
        return status() == TargetStatus.FAILED || status() == TargetStatus.ROLLED_BACK;
    }

    /** Whether it had succeeded before a retry reopened the completed rollout. */
    public boolean isEarlier() {
        return presence.completedAt().isPresent();
    }

    public boolean isWaiting() {
        return status().isOpen() && !status().isRunning() && !presence.isRequested();
    }

    public Instant verifiedAt() {
        return state.verifiedAt().or(state::finishedAt).orElseThrow();
    }

    public Instant startedAt() {
        return state.startedAt().orElseGet(this::verifiedAt);
    }
}
