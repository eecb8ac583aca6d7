package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.LastGood;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Agents that already have their assigned configuration, from a rollout that was replaced before
 * they succeeded. They are targets of the next rollout too, so that the data flow check judges
 * them: they may be the only ones with traffic through the change. Pure.
 */
final class UnjudgedAgents {
    private UnjudgedAgents() {}

    /**
     * @param lacking the agents for which a rollout is created
     * @param ended a rollout that this plan replaces
     * @param unverified agents whose rollout a rename has interrupted. Unless a connected agent
     *     lacks the change, they are targets without self-telemetry too, for the bake time and the
     *     wave checks
     */
    static List<Candidate> addTo(
            List<Candidate> lacking,
            FleetView view,
            Optional<RolloutId> ended,
            Set<AgentId> unverified) {
        if (view.kind() != RolloutKind.CONFIG) {
            return lacking;
        }
        boolean hasTelemetry =
                view.goal().orElseThrow().notes().fleet().reportInterval().isPresent();
        boolean hasOtherTrial = lacking.stream().anyMatch(each -> each.agent().link().online());
        return Stream.concat(
                        lacking.stream(),
                        view.candidates().stream()
                                .filter(each ->
                                        (hasTelemetry && isUnjudged(view, each, ended))
                                                || (!hasOtherTrial
                                                        && isAmong(view, each, unverified))))
                .toList();
    }

    /** Checks the assignment too, because it may have changed since {@code unverified} was read. */
    static boolean isAmong(FleetView view, Candidate candidate, Set<AgentId> unverified) {
        return unverified.contains(candidate.agent().id()) && hasAssigned(view, candidate.agent());
    }

    private static boolean hasAssigned(FleetView view, AgentView agent) {
        return agent.fleet().equals(Optional.of(view.fleet()))
                && agent.wanted().error().isEmpty()
                && agent.wanted().desired().equals(agent.wanted().assigned());
    }

    private static boolean isUnjudged(
            FleetView view, Candidate candidate, Optional<RolloutId> ended) {
        AgentView agent = candidate.agent();
        if (!hasAssigned(view, agent)
                || candidate
                        .latest()
                        .filter(each -> each.status() != RolloutStatus.COMPLETED)
                        .isEmpty()) {
            return false;
        }
        String good = LastGood.config(candidate);
        return agent.wanted()
                .assigned()
                .map(ConfigHash::hex)
                .filter(assigned -> !good.isEmpty() && !good.equals(assigned))
                .map(assigned -> RolloutNeed.of(RolloutKind.CONFIG, candidate, assigned, ended))
                .equals(Optional.of(RolloutNeed.ROLL_OUT));
    }
}
