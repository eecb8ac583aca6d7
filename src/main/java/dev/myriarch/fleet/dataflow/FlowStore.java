package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads what collectors have reported about their data flow. Each method is one query, unless it
 * says otherwise.
 */
public interface FlowStore {
    int MAX_REPEATED_LOGS = 20;

    /** Agents that have never reported are absent. */
    Map<AgentId, AgentFlow> find(Collection<AgentId> agents);

    /** In no particular order; agents that have never reported are absent. */
    List<CurrentFlow> current(Collection<AgentId> agents);

    /** As {@link #current}, but only the agents that a fleet's sum would include now. */
    List<CurrentFlow> reporting(Collection<AgentId> agents, Instant now);

    /** Reads the reporting agents of these fleets page by page. */
    void hostVolumes(Collection<String> fleets, Instant now, Consumer<HostVolume> reader);

    /** The latest first. */
    List<CollectorLogEntry> logs(AgentId agent, int limit);

    /**
     * The entries that a component logged at least twice, the last time at or after {@code since}:
     * the latest {@link #MAX_REPEATED_LOGS} of each agent. Agents without any are absent.
     */
    Map<AgentId, List<CollectorLogEntry>> repeatedLogs(Collection<AgentId> agents, Instant since);

    /** The fleets in which an agent is reporting, by name. */
    List<FleetFlow> fleets();

    /** Empty when no agent of the fleet is reporting. */
    Optional<FleetFlow> fleet(String name);

    /** The stored points of these fleets from this time on. */
    List<SeriesPoint> series(
            Collection<String> fleets, SeriesPoint.Resolution resolution, Instant from);

    /** The destinations that are down, by name. */
    List<Outage> outages(Instant now);
}
