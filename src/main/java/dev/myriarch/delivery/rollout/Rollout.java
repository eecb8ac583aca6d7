package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A change that reaches the agents of a fleet wave by wave.
 *
 * @param policy the policy as it was when the rollout was created, with its name, path and commit;
 *     only its freezes follow later changes in Git
 * @param waves in the order in which they run
 * @param analysis empty without the data flow check, and until the rollout starts
 */
public record Rollout(
        RolloutId id,
        Change change,
        Request request,
        Value.Mapping policy,
        RolloutNotes notes,
        State state,
        List<Wave> waves,
        Optional<Analysis> analysis) {
    public Rollout {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(policy, "policy");
        Objects.requireNonNull(notes, "notes");
        waves = List.copyOf(waves);
    }

    /** A rollout that has not been analyzed. */
    public Rollout(
            RolloutId id,
            Change change,
            Request request,
            Value.Mapping policy,
            RolloutNotes notes,
            State state,
            List<Wave> waves) {
        this(id, change, request, policy, notes, state, waves, Optional.empty());
    }

    public Rollout with(RolloutNotes next) {
        return new Rollout(id, change, request, policy, next, state, waves, analysis);
    }

    /** Whether it changes a version or restarts, so that configurations stay as they are. */
    public boolean keepsConfiguration() {
        return change.kind().isVersioned() || isRestart();
    }

    public RolloutPurpose purpose() {
        return request.purpose();
    }

    public boolean isRestart() {
        return purpose() == RolloutPurpose.RESTART;
    }

    public boolean isRolledBackChange() {
        return purpose() == RolloutPurpose.CHANGE && state.status() == RolloutStatus.ROLLED_BACK;
    }

    /** Over all waves. */
    public TargetCounts counts() {
        return waves.stream().map(Wave::counts).reduce(TargetCounts.NONE, TargetCounts::plus);
    }

    /**
     * A fix in Git replaces the rollout if it concerns a target in one of these statuses: open,
     * failed (or unhealthy before, in a failed wave) while the rollout is paused, or succeeded
     * while the checks of the wave still run. A version rollout is replaced by any other version in
     * Git.
     */
    public Set<TargetStatus> unsettled() {
        EnumSet<TargetStatus> statuses = EnumSet.copyOf(TargetStatus.OPEN);
        if (state.status() == RolloutStatus.PAUSED) {
            statuses.add(TargetStatus.FAILED);
            if (waves.stream().anyMatch(Wave::failedWithUnhealthyAgents)) {
                statuses.add(TargetStatus.SKIPPED);
            }
        }
        boolean isLookedAt = awaitsChecks(checkedWave());
        boolean isFlowOpen =
                analysis.filter(each -> each.progress().pending() > 0).isPresent()
                        || !DataFlowNotes.pausing(this).isEmpty();
        if (change.kind() == RolloutKind.CONFIG && (isLookedAt || isFlowOpen)) {
            statuses.add(TargetStatus.SUCCEEDED);
        }
        return statuses;
    }

    /**
     * The wave whose checks run or have failed: the current one, or an earlier one after a retry.
     */
    public int checkedWave() {
        return IntStream.range(0, state.currentWave())
                .filter(index -> waves.get(index).status() != WaveStatus.COMPLETED)
                .filter(this::awaitsChecks)
                .findFirst()
                .orElse(state.currentWave());
    }

    /** A retry runs that wave check again, and a resume skips it. */
    public boolean hasFailedCheck() {
        return !waves.isEmpty()
                && waves.get(checkedWave()).checks().stream()
                        .anyMatch(check -> check.standing() == CheckState.Standing.FAILED);
    }

    private boolean awaitsChecks(int wave) {
        return waves.get(wave).checks().stream().anyMatch(check -> !check.result().endsWave());
    }

    /**
     * What changes.
     *
     * @param from commit or version before, empty when the agents do not start from the same one
     * @param to commit of a configuration rollout, version of a version rollout
     */
    public record Change(RolloutKind kind, String fleet, String from, String to) {
        public Change {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(fleet, "fleet");
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
        }
    }

    /**
     * Who wanted it, and what for.
     *
     * @param createdBy reference of a principal, or {@code gitops}
     * @param reason given with a choice in the UI, may be empty
     */
    public record Request(
            RolloutPurpose purpose,
            RolloutOrigin origin,
            String createdBy,
            String reason,
            Instant createdAt) {
        public Request {
            Objects.requireNonNull(purpose, "purpose");
            Objects.requireNonNull(origin, "origin");
            Objects.requireNonNull(createdBy, "createdBy");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(createdAt, "createdAt");
        }
    }

    /**
     * @param reason why it has this status, for people; may be empty
     * @param currentWave index of the wave that runs or is next
     * @param wakeAt when something is due without any event
     */
    public record State(
            RolloutStatus status,
            String reason,
            int currentWave,
            Optional<Instant> wakeAt,
            Optional<Instant> startedAt,
            Optional<Instant> finishedAt,
            Instant updatedAt) {
        public State {
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(updatedAt, "updatedAt");
        }

        /** Of a rollout that was just created; it is due at once. */
        public static State created(Instant at) {
            return new State(
                    RolloutStatus.PENDING,
                    "",
                    0,
                    Optional.of(at),
                    Optional.empty(),
                    Optional.empty(),
                    at);
        }
    }

    /**
     * Agents that change together.
     *
     * @param acknowledgedFailures failures that an operator took note of; they do not count towards
     *     the threshold again
     * @param checks the state of the policy's wave checks; empty until all targets have ended
     * @param dataFlow empty until the data flow check has judged one of its agents
     */
    public record Wave(
            String name,
            boolean requireApproval,
            WaveStatus status,
            Optional<Approval> approval,
            int acknowledgedFailures,
            Optional<Instant> startedAt,
            Optional<Instant> finishedAt,
            TargetCounts counts,
            List<CheckState> checks,
            Optional<WaveFlow> dataFlow) {
        public Wave {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(counts, "counts");
            checks = List.copyOf(checks);
        }

        /** A wave whose data flow was not checked. */
        public Wave(
                String name,
                boolean requireApproval,
                WaveStatus status,
                Optional<Approval> approval,
                int acknowledgedFailures,
                Optional<Instant> startedAt,
                Optional<Instant> finishedAt,
                TargetCounts counts,
                List<CheckState> checks) {
            this(
                    name,
                    requireApproval,
                    status,
                    approval,
                    acknowledgedFailures,
                    startedAt,
                    finishedAt,
                    counts,
                    checks,
                    Optional.empty());
        }

        /** Such as {@code wave 3 ("all")}: a name like "all" cannot stand alone in a sentence. */
        public static String label(int index, String name) {
            return "wave %d (\"%s\")".formatted(index + 1, name);
        }

        /** Failures that no operator took note of. */
        public int newFailures() {
            return Math.max(0, counts.of(TargetStatus.FAILED) - acknowledgedFailures);
        }

        private boolean failedWithUnhealthyAgents() {
            return status == WaveStatus.FAILED && counts.unhealthyBefore() > 0;
        }

        /**
         * A wave that did not begin.
         *
         * @param status {@link WaveStatus#SKIPPED} for a wave without targets
         */
        public static Wave planned(String name, boolean requireApproval, WaveStatus status) {
            return new Wave(
                    name,
                    requireApproval,
                    status,
                    Optional.empty(),
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    TargetCounts.NONE,
                    List.of());
        }
    }

    /**
     * @param by reference of the principal who let the wave begin
     */
    public record Approval(String by, Instant at) {
        public Approval {
            Objects.requireNonNull(by, "by");
            Objects.requireNonNull(at, "at");
        }
    }
}
