package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;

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
}
