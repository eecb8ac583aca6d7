package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A gateway that rejects requests before its pipeline counts nothing; only its senders do. */
public interface SenderFailures {
    int MAX_RESULTS = 200;

    /**
     * Online agents of other fleets whose exporter began to drop data at or after {@code since},
     * the earliest first. The exporter's endpoint is one of the changed agents, or the gateway
     * fleet lists the agent's fleet in {@code spec.rollout.senders}. Agents that a rollout was
     * changing in that time are left out.
     */
    List<SenderFailure> find(String gatewayFleet, List<AgentId> changed, Instant since);

    /**
     * For the online agents of a sender's fleet, the changed agents that their exporter of the same
     * name has as its endpoint.
     */
    Map<AgentId, Set<AgentId>> routes(SenderFailure sender, List<AgentId> changed);
}
