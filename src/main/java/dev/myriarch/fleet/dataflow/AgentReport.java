package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;

/**
 * A report that waits to be stored.
 *
 * @param credential that sent it; the report is stored only if the agent is bound to it
 */
public record AgentReport(AgentId agent, String credential, Instant receivedAt, FlowReport report) {
    public AgentReport with(FlowReport other) {
        return new AgentReport(agent, credential, receivedAt, other);
    }
}
