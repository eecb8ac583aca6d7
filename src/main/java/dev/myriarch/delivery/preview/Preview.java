package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.gitops.model.InventoryCoverage;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a valid revision would do to the agents that there are.
 *
 * @param confirmation why it would await an administrator's confirmation
 * @param removed objects that are gone, such as {@code Fleet/edge}
 * @param agents how many were looked at, without updaters
 * @param fleets those in which something changes, by name
 * @param texts new configurations, as many as were kept
 * @param steps the steps of {@code texts}
 * @param components those that a fleet uses and its build lacks
 */
public record Preview(
        Optional<String> confirmation,
        List<String> removed,
        int agents,
        List<Loss> losses,
        AgentMoves moves,
        List<FleetChange> fleets,
        Map<ConfigHash, byte[]> texts,
        Map<ConfigHash, ConfigSteps> steps,
        List<PromotionOrder.Step> stages,
        List<AssignmentDryRun.PinOutcome> pins,
        InventoryCoverage inventory,
        List<Issue> components,
        List<HostVersionChange> hostVersions,
        List<RolloutNotice> notices) {
    public Preview {
        notices = List.copyOf(notices);
        hostVersions = List.copyOf(hostVersions);
        components = List.copyOf(components);
        removed = List.copyOf(removed);
        losses = List.copyOf(losses);
        fleets = List.copyOf(fleets);
        texts = Map.copyOf(texts);
        steps = Map.copyOf(steps);
        stages = List.copyOf(stages);
        pins = List.copyOf(pins);
    }

    /** How agents end without a configuration of the revision. */
    public enum LossKind {
        NO_FLEET,
        AMBIGUOUS,
        NOT_RENDERED
    }

    /**
     * Agents that keep what they run and get nothing new.
     *
     * @param fleet the one that they are in now
     * @param examples host names of a few
     */
    public record Loss(
            LossKind kind,
            Optional<String> fleet,
            String reason,
            int agents,
            List<String> examples) {
        public Loss {
            examples = List.copyOf(examples);
        }
    }

    /**
     * @param agents members afterwards
     * @param atOnce how many get another configuration without a rollout
     * @param changes distinct ones, the most common first
     */
    public record FleetChange(
            String name,
            int agents,
            int atOnce,
            List<RefChange> changes,
            List<NewReference> newReferences,
            Optional<PlannedRollout> rollout,
            Optional<VersionChange> version,
            RestartCosts restart,
            PipelineChanges pipelines) {
        public FleetChange {
            changes = List.copyOf(changes);
            newReferences = List.copyOf(newReferences);
        }

        /** Agents that get another configuration. */
        public int changed() {
            return changes.stream().mapToInt(RefChange::agents).sum();
        }
    }

    /**
     * @param underWay a rollout of the fleet that is not over
     * @param replaces whether that one ends; else it comes first
     * @param holds those for which the new rollout starts paused
     */
    public record PlannedRollout(
            String policy,
            List<PlannedWave> waves,
            Optional<Estimate> estimate,
            Optional<RolloutId> underWay,
            boolean replaces,
            List<ChangeHold> holds) {
        public PlannedRollout {
            Objects.requireNonNull(policy, "policy");
            waves = List.copyOf(waves);
        }
    }

    /**
     * @param offline those of the agents that are not connected now
     */
    public record PlannedWave(String name, int agents, int offline, boolean requireApproval) {}

    /**
     * @param agents collectors that run another version
     * @param executor who changes it
     */
    public record VersionChange(String to, int agents, String executor) {}
}
