package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;

/** Finds the agent that a report is about. Many threads may ask at once. */
public interface ReporterDirectory {
    /** The credential that an agent is bound to; empty for an unknown agent. */
    Optional<String> credentialOf(AgentId agent);

    /**
     * Up to two online collectors that are bound to this credential, and whose description has this
     * host name and this {@code service.instance.id}; empty stands for a description without one.
     */
    List<AgentId> onlineCollectors(String hostName, String instanceId, String credential);
}
