package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * What the engine knows when it decides about a rollout. Rollout, counts, targets and agents come
 * from one snapshot of the database.
 *
 * @param rollout with the counts of all its targets, also of those that are not in {@code targets}
 * @param policy the one that the rollout keeps
 * @param targets at least those of {@link #needed}, in the order in which they may start
 */
public record RolloutView(
        Rollout rollout,
        PolicySnapshot policy,
        List<TargetView> targets,
        Surroundings surroundings) {
    public RolloutView {
        Objects.requireNonNull(rollout, "rollout");
        Objects.requireNonNull(policy, "policy");
        targets = List.copyOf(targets);
        Objects.requireNonNull(surroundings, "surroundings");
    }

    /** With the policy that is stored with the rollout. */
    public static RolloutView of(
            Rollout rollout, List<TargetView> targets, Surroundings surroundings) {
        return new RolloutView(rollout, PolicyJson.read(rollout.policy()), targets, surroundings);
    }

    /** The same with other targets. */
    public RolloutView with(List<TargetView> others) {
        return new RolloutView(rollout, policy, others, surroundings);
    }

    /**
     * What is neither rollout nor agent.
     *
     * @param availability when the server may have been the reason for an agent's silence
     * @param hasLeader false when no replica leads, so that nothing moves
     * @param readOnly whether an administrator has stopped every change of agents
     * @param changesSince when changes were allowed again last; agents could not get what they were
     *     offered before
     * @param executorBusy whether a call of the executor for this rollout has no result yet;
     *     nothing is started meanwhile
     * @param replaced whether the fleet has a newer rollout of this kind
     * @param authors which addresses in commits belong to which approver
     */
    public record Surroundings(
            ServerAvailability availability,
            boolean hasLeader,
            boolean readOnly,
            Instant changesSince,
            boolean executorBusy,
            boolean replaced,
            AuthorAliases authors) {
        public Surroundings {
            Objects.requireNonNull(availability, "availability");
            Objects.requireNonNull(changesSince, "changesSince");
        }

        /** Of a server that has admitted every agent at once. */
        public Surroundings(
                Duration reconnectGrace,
                boolean hasLeader,
                boolean readOnly,
                Instant changesSince,
                boolean executorBusy,
                boolean replaced) {
            this(
                    ServerAvailability.uninterrupted(reconnectGrace),
                    hasLeader,
                    readOnly,
                    changesSince,
                    executorBusy,
                    replaced,
                    AuthorAliases.NONE);
        }

        /** Of a server whose changes were never stopped before. */
        public Surroundings(
                Duration reconnectGrace,
                boolean hasLeader,
                boolean readOnly,
                boolean executorBusy,
                boolean replaced) {
            this(reconnectGrace, hasLeader, readOnly, Instant.EPOCH, executorBusy, replaced);
        }

        /** The same about a rollout that has a successor, or has none. */
        public Surroundings withReplaced(boolean next) {
            return new Surroundings(
                    availability, hasLeader, readOnly, changesSince, executorBusy, next, authors);
        }

        public Surroundings withBusyExecutor() {
            return new Surroundings(
                    availability, hasLeader, readOnly, changesSince, true, replaced, authors);
        }

        public Surroundings with(ServerAvailability next) {
            return new Surroundings(
                    next, hasLeader, readOnly, changesSince, executorBusy, replaced, authors);
        }

        /** The usual ones. */
        public static Surroundings calm(Duration reconnectGrace) {
            return new Surroundings(reconnectGrace, true, false, false, false);
        }
    }

    /**
     * Which targets a view must have.
     *
     * @param statuses of the targets
     * @param laterWaves whether those of waves after the current one belong to them
     */
    public record Needed(Set<TargetStatus> statuses, boolean laterWaves) {
        public Needed {
            statuses = Set.copyOf(statuses);
        }
    }

    /**
     * The targets that a decision about {@code event} looks at. Work grows with them, so a view for
     * a tick should not have others.
     */
    public static Needed needed(Rollout rollout, EngineEvent event) {
        return switch (event) {
            case EngineEvent.Tick _, EngineEvent.ExecutorNeeded _, EngineEvent.ExecutorAnswered _ ->
                    forTick(rollout);
            case EngineEvent.CheckEvent _,
                    EngineEvent.ExecutorFailure _,
                    EngineEvent.RetryPrepared _ ->
                    new Needed(Set.of(), false);
            case EngineEvent.Requested requested ->
                    switch (requested.action()) {
                        case PAUSE,
                                RESUME,
                                APPROVE,
                                OVERRIDE_FREEZE,
                                OVERRIDE_BACKLOG,
                                ACCEPT_VOLUME_DROP,
                                ACCEPT_FINDING ->
                                new Needed(Set.of(), false);
                        case ABORT -> new Needed(forAbort(rollout), true);
                        case ROLLBACK -> new Needed(forRollback(rollout), true);
                        case RETRY_FAILED ->
                                new Needed(
                                        EnumSet.of(
                                                TargetStatus.FAILED,
                                                TargetStatus.SKIPPED,
                                                TargetStatus.CANCELLED,
                                                TargetStatus.ROLLED_BACK),
                                        true);
                    };
        };
    }

    /**
     * Waiting targets matter only to an executor. An operator who had to read a whole fleet first
     * would lose every race against the leader's next write.
     */
    private static Set<TargetStatus> forRollback(Rollout rollout) {
        return rollout.change().kind() == RolloutKind.CONFIG
                ? EnumSet.of(TargetStatus.FAILED)
                : EnumSet.of(
                        TargetStatus.FAILED, TargetStatus.PENDING, TargetStatus.WAITING_WINDOW);
    }

    /** States of targets that an executor may be working on. */
    private static Set<TargetStatus> forAbort(Rollout rollout) {
        if (rollout.change().kind() == RolloutKind.CONFIG) {
            return Set.of();
        }
        return rollout.state().status() == RolloutStatus.ROLLING_BACK
                ? TargetStatus.STARTED
                : TargetStatus.OPEN;
    }

    private static Needed forTick(Rollout rollout) {
        if (rollout.state().status() == RolloutStatus.ROLLING_BACK) {
            // Some skipped ones were offered the change, and those that still wait are unproven.
            return new Needed(
                    EnumSet.complementOf(
                            EnumSet.of(TargetStatus.CANCELLED, TargetStatus.ROLLED_BACK)),
                    true);
        }
        Set<TargetStatus> statuses = EnumSet.copyOf(TargetStatus.OPEN);
        if (rollout.change().kind().isVersioned()) {
            // A host may go back to its version after the target has failed, and that is shown.
            statuses.add(TargetStatus.FAILED);
        }
        return new Needed(statuses, false);
    }

    /** Whether the data flow of changed agents is analyzed. */
    public boolean checksDataFlow() {
        return checksDataFlow(rollout, policy);
    }

    static boolean checksDataFlow(Rollout rollout, PolicySnapshot policy) {
        return policy.gates().dataFlow().enabled() && DataFlowNotes.interval(rollout).isPresent();
    }

    /** Whether targets compete for slots, overall or within a site. */
    public boolean limitsConcurrency() {
        return policy().maxConcurrent() > 0 || policy().gates().siteLimit().isPresent();
    }
}
