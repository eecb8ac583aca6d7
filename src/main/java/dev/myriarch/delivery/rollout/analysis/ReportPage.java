package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The reports and logs that one round has read of some agents.
 *
 * @param agents includes those without any
 */
record ReportPage(
        Set<AgentId> agents,
        Map<AgentId, AgentFlow> flows,
        Map<AgentId, List<CollectorLogEntry>> logs) {
    static final ReportPage EMPTY = new ReportPage(Set.of(), Map.of(), Map.of());

    /** The page of the wanted agents. It reads only those that this page lacks. */
    ReportPage read(List<AgentId> wanted, AnalysisSource source, Instant logsSince) {
        var next = new ReportPage(Set.copyOf(wanted), new HashMap<>(flows), new HashMap<>(logs));
        next.flows.keySet().retainAll(next.agents);
        next.logs.keySet().retainAll(next.agents);
        List<AgentId> missing = wanted.stream().filter(each -> !agents.contains(each)).toList();
        if (!missing.isEmpty()) {
            next.flows.putAll(source.flows(missing));
            next.logs.putAll(source.logs(missing, logsSince));
        }
        return next;
    }
}
