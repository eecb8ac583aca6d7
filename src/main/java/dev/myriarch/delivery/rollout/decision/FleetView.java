package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.analysis.scope.CanaryChoice;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What the planner knows of a fleet and one kind of rollout.
 *
 * @param goal what the fleet is to have; empty when nothing is asked of it: the fleet is gone, or
 *     its versions are not managed
 * @param candidates collectors of the fleet that may lack something. It is enough to have those
 *     whose desired configuration is not the assigned one, or whose version is not the target
 * @param live the live rollout with its open targets, of a paused one its failed targets too; of
 *     configurations one that is to get something else by now is enough, of versions those that an
 *     executor may be working on
 * @param plannedTarget what {@link Change.RecordPlannedTarget} wrote; empty in the first run of a
 *     leader, because the one before may have written something else
 * @param nextId identity of a rollout that is created now
 * @param stopped candidates whose assigned configuration is the change of a rollout that was rolled
 *     back or aborted, whether or not they were its targets
 * @param canaries what the traffic of the candidates says about a new rollout
 * @param unapproved candidates that an earlier, unfinished rollout left behind an approval
 * @param refusals why candidates cannot take a host package
 */
public record FleetView(
        String fleet,
        RolloutKind kind,
        Optional<Goal> goal,
        List<Candidate> candidates,
        Optional<RolloutView> live,
        Optional<String> plannedTarget,
        RolloutId nextId,
        Set<AgentId> stopped,
        CanaryChoice canaries,
        Set<AgentId> unapproved,
        CatchUpFacts catchUp,
        Map<AgentId, String> refusals) {
    public FleetView {
        Objects.requireNonNull(fleet, "fleet");
        Objects.requireNonNull(kind, "kind");
        candidates = List.copyOf(candidates);
        Objects.requireNonNull(nextId, "nextId");
        stopped = Set.copyOf(stopped);
        unapproved = Set.copyOf(unapproved);

        refusals = Map.copyOf(refusals);
    }

    /** Without what only a new rollout needs: traffic and open approvals. */
    public FleetView(
            String fleet,
            RolloutKind kind,
            Optional<Goal> goal,
            List<Candidate> candidates,
            Optional<RolloutView> live,
            Optional<String> plannedTarget,
            RolloutId nextId,
            Set<AgentId> stopped) {
        this(
                fleet,
                kind,
                goal,
                candidates,
                live,
                plannedTarget,
                nextId,
                stopped,
                CanaryChoice.NONE,
                Set.of(),
                CatchUpFacts.NONE,
                Map.of());
    }

    public FleetView with(CanaryChoice choice) {
        return new FleetView(
                fleet,
                kind,
                goal,
                candidates,
                live,
                plannedTarget,
                nextId,
                stopped,
                choice,
                unapproved,
                catchUp,
                refusals);
    }

    public FleetView withUnapproved(Set<AgentId> agents) {
        return new FleetView(
                fleet,
                kind,
                goal,
                candidates,
                live,
                plannedTarget,
                nextId,
                stopped,
                canaries,
                agents,
                catchUp,
                refusals);
    }

    public FleetView withCatchUp(CatchUpFacts found) {
        return new FleetView(
                fleet,
                kind,
                goal,
                candidates,
                live,
                plannedTarget,
                nextId,
                stopped,
                canaries,
                unapproved,
                found,
                refusals);
    }

    public FleetView withRefusals(Map<AgentId, String> reasons) {
        return new FleetView(
                fleet,
                kind,
                goal,
                candidates,
                live,
                plannedTarget,
                nextId,
                stopped,
                canaries,
                unapproved,
                catchUp,
                reasons);
    }

    /** A fleet without a stopped change. */
    public FleetView(
            String fleet,
            RolloutKind kind,
            Optional<Goal> goal,
            List<Candidate> candidates,
            Optional<RolloutView> live,
            Optional<String> plannedTarget,
            RolloutId nextId) {
        this(fleet, kind, goal, candidates, live, plannedTarget, nextId, Set.of());
    }

    /**
     * @param from commit or version before, as far as it is one
     * @param to the active commit, or the target version without v
     * @param origin who wants it
     * @param by reference of a principal, or {@code gitops}
     * @param reason given with a choice in the UI, may be empty
     * @param notes kept with the rollout
     */
    public record Goal(
            RolloutPurpose purpose,
            String from,
            String to,
            RolloutOrigin origin,
            String by,
            String reason,
            PolicySnapshot policy,
            RolloutNotes notes) {
        public Goal {
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
            Objects.requireNonNull(origin, "origin");
            Objects.requireNonNull(by, "by");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(policy, "policy");
            Objects.requireNonNull(notes, "notes");
        }

        public Goal with(RolloutNotes next) {
            return new Goal(purpose, from, to, origin, by, reason, policy, next);
        }

        /** Of a change. */
        public Goal(
                String from,
                String to,
                RolloutOrigin origin,
                String by,
                String reason,
                PolicySnapshot policy,
                RolloutNotes notes) {
            this(RolloutPurpose.CHANGE, from, to, origin, by, reason, policy, notes);
        }
    }

    /**
     * @param attributes of its attribute view, at least what the selectors of waves ask for
     * @param latest its newest target in a rollout of this kind
     */
    public record Candidate(
            AgentView agent,
            String hostName,
            Map<String, String> attributes,
            Optional<LatestTarget> latest) {
        public Candidate {
            Objects.requireNonNull(agent, "agent");
            Objects.requireNonNull(hostName, "hostName");
        }
    }
}
