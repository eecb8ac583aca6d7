package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A wave as it is after the steps that were decided so far. Confined to one decision. */
public final class WaveDraft {
    private final String name;
    private final boolean requireApproval;
    private final int acknowledgedFailures;
    private final Map<TargetStatus, Integer> counts = new EnumMap<>(TargetStatus.class);
    private final int total;
    private int unhealthyBefore;
    private WaveStatus status;
    private List<CheckState> checks;

    private Instant startedAt;

    public WaveDraft(Rollout.Wave wave, Instant now) {
        name = wave.name();
        requireApproval = wave.requireApproval();
        acknowledgedFailures = wave.acknowledgedFailures();
        counts.putAll(wave.counts().byStatus());
        total = wave.counts().total();
        unhealthyBefore = wave.counts().unhealthyBefore();
        status = wave.status();
        checks = wave.checks();

        startedAt = wave.startedAt().orElse(now);
    }

    String name() {
        return name;
    }

    boolean requiresApproval() {
        return requireApproval;
    }

    WaveStatus status() {
        return status;
    }

    /** Whether its targets may start; those of a wave that is over may have another attempt. */
    public boolean hasBegun() {
        return switch (status) {
            case RUNNING, COMPLETED, FAILED -> true;
            case PENDING, WAITING_APPROVAL, SKIPPED -> false;
        };
    }

    Instant startedAt() {
        return startedAt;
    }

    void set(WaveStatus next) {
        status = next;
    }

    List<CheckState> checks() {
        return checks;
    }

    void set(List<CheckState> next) {
        checks = next;
    }

    /** Whether no target is open. */
    boolean isSettled() {
        return open() == 0;
    }

    /** Whether an agent got the change, so that there is something to look at. */
    boolean isTried() {
        return unhealthyBefore > 0
                || count(TargetStatus.SUCCEEDED) + count(TargetStatus.FAILED) > 0;
    }

    void move(RolloutTarget from, RolloutTarget to) {
        counts.merge(from.state().status(), -1, Integer::sum);
        counts.merge(to.state().status(), 1, Integer::sum);
        unhealthyBefore += (to.wasUnhealthyBefore() ? 1 : 0) - (from.wasUnhealthyBefore() ? 1 : 0);
    }

    boolean hasSuccess() {
        return count(TargetStatus.SUCCEEDED) > 0;
    }

    /** See {@link TargetCounts#unhealthyBefore}. */
    int unhealthyBefore() {
        return unhealthyBefore;
    }

    /** See {@link TargetCounts#eligible}. */
    int eligible() {
        return new TargetCounts(counts, unhealthyBefore).eligible();
    }

    int count(TargetStatus which) {
        return counts.getOrDefault(which, 0);
    }

    int running() {
        return count(TargetStatus.IN_PROGRESS) + count(TargetStatus.VERIFYING);
    }

    int open() {
        return running() + count(TargetStatus.PENDING) + count(TargetStatus.WAITING_WINDOW);
    }

    /** The number of targets in any state. */
    int total() {
        return total;
    }

    /** Failures that no operator took note of. */
    int newFailures() {
        return Math.max(0, count(TargetStatus.FAILED) - acknowledgedFailures);
    }
}
