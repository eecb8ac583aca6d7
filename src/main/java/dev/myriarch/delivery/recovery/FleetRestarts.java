package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentAction;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Starts a rollout that restarts the collectors of a fleet, on any replica. Thread-safe. */
public final class FleetRestarts {
    /** The installers and the chart set these; an operator does not rotate them with a restart. */
    private static final Pattern PROVIDED =
            Pattern.compile("\\$\\{env:(?:MYRIARCH_\\w++|K8S_\\w++|POD_IP)}");

    private final FleetContext context;

    public FleetRestarts(FleetContext context) {
        this.context = context;
    }

    /**
     * @param leftOut the number of agents that are not restarted, by reason
     * @param variables the references whose values a restart does not reload
     */
    public record Plan(
            List<AgentId> agents, Map<String, Integer> leftOut, List<String> variables) {}

    /** Changes nothing. */
    public Plan plan(Fleet fleet) {
        List<AgentId> agents = new ArrayList<>();
        Map<String, Integer> leftOut = new TreeMap<>();
        context.renderer()
                .members(fleet.name())
                .forEach(agent ->
                        obstacle(agent)
                                .ifPresentOrElse(
                                        why -> leftOut.merge(why, 1, Integer::sum),
                                        () -> agents.add(agent.id())));
        return new Plan(
                agents,
                leftOut,
                context.store().variables(fleet.name()).stream()
                        .filter(reference -> !PROVIDED.matcher(reference).matches())
                        .toList());
    }

    /**
     * @throws MyriarchException when the fleet has a live rollout, or no agent can be restarted
     */
    public Plan restart(RolloutId id, Snapshot active, Fleet fleet, String by, String reason) {
        Plan plan = plan(fleet);
        List<AgentId> agents = plan.agents();
        if (agents.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    plan.leftOut().isEmpty()
                            ? "fleet %s has no collectors".formatted(fleet.name())
                            : "no agent of fleet %s can be restarted: %s"
                                    .formatted(
                                            fleet.name(),
                                            String.join("; ", plan.leftOut().keySet())));
        }
        AuditEvent record =
                AuditAction.RESTART_FLEET.event(
                        context.clock().instant(),
                        by,
                        fleet.name(),
                        true,
                        new Value.Mapping(
                                Map.of(
                                        "reason",
                                        Value.of(reason),
                                        "rollout",
                                        Value.of(id.toString()),
                                        "agents",
                                        Value.of(agents.size()))));
        if (!context.requested()
                .restart(id, new RequestedRollouts.Scope(active, fleet, agents), reason, record)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "fleet %s has a rollout in progress; wait until it finishes, or abort it"
                            .formatted(fleet.name()));
        }
        return plan;
    }

    /** An offline agent is included: it may be back when its wave starts. */
    private static Optional<String> obstacle(Agent agent) {
        Optional<String> unable =
                AgentAction.unableToRestart(agent).map(AgentAction.Obstacle::reason);
        boolean hasApplied =
                agent.reported()
                        .remoteConfig()
                        .filter(status ->
                                status.status() == RemoteConfigStatus.APPLIED
                                        && status.hash().isPresent())
                        .filter(status -> status.hash().equals(agent.assignment().desired()))
                        .isPresent();
        return unable.isPresent() || hasApplied
                ? unable
                : Optional.of("the agent has not applied its desired configuration");
    }
}
